using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Documents;

/// <summary>Merges Compose files into one document, in which <c>include</c> and <c>extends</c> are resolved.</summary>
internal sealed partial class ComposeProject
{
    private readonly ComposeInput _input;
    private readonly string _folder;
    private readonly IReadOnlyList<string> _includers;
    private readonly Dictionary<string, string> _defaults = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ComposeNode> _extendedFiles = new(StringComparer.Ordinal);

    /// <param name="input">Reads the files.</param>
    /// <param name="folder">The folder to which relative paths refer.</param>
    /// <param name="outer">The variables of the process or of the including project.</param>
    /// <param name="variableFiles">The files to read instead of <c>.env</c>.</param>
    /// <param name="includers">The files that include this project.</param>
    public ComposeProject(
        ComposeInput input, string folder, Func<string, string?> outer, ComposeNode? variableFiles = null,
        IReadOnlyList<string>? includers = null)
    {
        (_input, _folder, _includers) = (input, folder, includers ?? []);
        string dotEnv = Path.Join(folder, ".env");
        foreach (ComposeNode file in variableFiles?.AsList()
            ?? (File.Exists(dotEnv) ? [new ComposeNode(new SourceLine(dotEnv, folder), "env_file") { Text = dotEnv }] : []))
        {
            EnvironmentFile.Read(input, file, outer, _defaults);
        }

        Variables = new Interpolation(input, name => outer(name) ?? _defaults.GetValueOrDefault(name));
    }

    public Interpolation Variables { get; }

    /// <summary>Reads the resources of an AppHost. The default reports no progress, and cannot be cancelled.</summary>
    public Func<string, AppModel>? AppHosts { get; init; }

    /// <param name="files">Full paths.</param>
    /// <param name="reference">The place that includes the files, if any.</param>
    public ComposeNode Read(IReadOnlyList<string> files, SourceLine? reference = null)
    {
        var merged = new ComposeNode(new SourceLine(files[0], _folder), string.Empty);
        foreach (string file in files)
        {
            foreach (ComposeNode document in ReadDocuments(file, _folder, reference))
            {
                merged = merged.MergedWith(ReadIncluded(document)).MergedWith(ResolveExtends(document));
            }
        }

        return merged;
    }

    private IEnumerable<ComposeNode> ReadDocuments(string path, string folder, SourceLine? reference)
    {
        var start = new SourceLine(path, folder);
        var forms = new LongForms(Variables);
        List<ComposeNode> documents = AppHost.IsProgram(path) ? [ReadAppHost(start)] : ReadYaml(start, reference);
        return documents.Count == 0 ? throw start.Error("the file is empty") : documents.Select(document =>
        {
            ComposeKeys.Check(document.Entries is not null ? document
                : throw document.Error("a Compose file is a mapping with the key 'services'"));
            return LongForms.Convert(document, entry => entry.Key switch
            {
                "services" => LongForms.Convert(entry, forms.OfService),
                ComposeKeys.Extension => LongForms.Convert(entry, key => key.Key == "environment" ? forms.OfVariables(key) : key),
                _ => entry,
            });
        });
    }

    private ComposeNode ReadAppHost(SourceLine start)
    {
        AppModel model = AppHosts?.Invoke(start.File) ?? AppHost.Read(start.File, progress: null, CancellationToken.None);
        _input.Gaps.AddRange(model.Gaps);
        return new AppHostDocument(model.Resources, start with { Number = 0 }, _input).Read();
    }

    private List<ComposeNode> ReadYaml(SourceLine start, SourceLine? reference)
    {
        string text = _input.Read(start.File, reference);
        AddDefaults(text, start);
        return YamlReader.Read(text, start, _input, Variables);
    }

    // Values may refer to these variables, so they are needed before the file is parsed.
    private void AddDefaults(string text, SourceLine start)
    {
        _defaults.TryAdd("COMPOSE_PROJECT_NAME", ProjectName().Match(text) is { Success: true } name
            ? Variables.Expand(name.Groups[1].Value, start) : NameOfFolder());

        // Aspire publishes the port of each project as a variable, and leaves it empty until a deployment sets it.
        foreach (string port in AspirePort().Matches(text).Select(static match => match.Groups[1].Value))
        {
            _defaults[port] = Variables[port] is [_, ..] value ? value : ContainerImage.DefaultPort;
        }
    }

    private string NameOfFolder() => string.Concat(Path.GetFileName(_folder).ToLowerInvariant()
        .Where(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-')).TrimStart('_', '-');

    /// <summary>An included project has its own folder and variables. Its <c>x-simgraph</c> describes another test.</summary>
    private ComposeNode ReadIncluded(ComposeNode document)
    {
        ComposeNode all = document.WithEntries();
        foreach (ComposeNode include in (document["include"]?.AsList() ?? []).Select(static item => LongForms.Wrap(item, "path")))
        {
            string[] files = [.. include["path"]?.AsList().Select(static path => path.AsPath()) ?? []];
            string[] includers = [.. _includers, document.Line.File];
            if (files.Length == 0 || files.Intersect(includers).Any() || includers.Length > ComposeInput.DepthMax)
            {
                throw include.Error(files.Length == 0 ? "this item of 'include' has no path"
                    : $"files include each other: {string.Join(" -> ", includers.Append(files[0]).Select(SourceLine.Shorten))}");
            }

            string folder = include["project_directory"]?.AsPath() ?? Path.GetDirectoryName(files[0]) ?? files[0];
            var project = new ComposeProject(_input, folder, name => Variables[name], include["env_file"], includers);
            ComposeNode included = project.Read(files, include.Line);
            Dictionary<string, ComposeNode> known = (all["services"]?.AsMapping() ?? []).ToDictionary(static service => service.Key);
            foreach (ComposeNode service in included["services"]?.AsMapping() ?? [])
            {
                if (known.TryGetValue(service.Key, out ComposeNode? other) && other.Line != service.Line)
                {
                    throw service.Error($"the included service '{service.Key}' is also defined in {other.Line}");
                }
            }

            all = all.MergedWith(included.WithEntries(included.AsMapping().Where(static entry => entry.Key != ComposeKeys.Extension)));
        }

        return all;
    }

    private ComposeNode ResolveExtends(ComposeNode document) => LongForms.Convert(document, entry =>
        entry.Key == "services" ? LongForms.Convert(entry, service => Extend(service, document, [])) : entry);

    private ComposeNode Extend(ComposeNode service, ComposeNode document, ComposeNode[] chain)
    {
        if (service["extends"] is not { } extends)
        {
            return service;
        }

        if (chain.Length > ComposeInput.DepthMax || chain.Any(other => (other.Line.File, other.Key) == (service.Line.File, service.Key)))
        {
            throw extends.Error($"services extend each other: {string.Join(" -> ", chain.Append(service).Select(static one => one.Key))}");
        }

        if (extends["file"] is { } file && !_extendedFiles.TryGetValue(file.AsPath(), out document!))
        {
            _extendedFiles[file.AsPath()] = document = ReadDocuments(file.AsPath(), Path.GetDirectoryName(file.AsPath())!, file.Line)
                .Aggregate(static (earlier, later) => earlier.MergedWith(later));
        }

        string name = extends["service"]?.AsText() ?? throw extends.Error("'extends' names no service");
        ComposeNode[] services = [.. document["services"]?.AsMapping() ?? []];
        ComposeNode parent = Array.Find(services, other => other.Key == name) ?? throw extends.Error(
            $"there is no service {Spelling.Quote(name)} to extend{Spelling.Suggest(name, [.. services.Select(static one => one.Key)])}");
        ComposeNode merged = Extend(parent, document, [.. chain, service]).MergedWith(service with { Overrides = false });
        _input.Charge(services.Length + CostOf(merged), extends.Line);
        return service.WithEntries(merged.Entries!.Where(static entry => entry.Key != "extends"));
    }

    private static long CostOf(ComposeNode node) => ComposeInput.ValueCost + (node.Items ?? node.Entries ?? []).Sum(CostOf);

    [GeneratedRegex(@"^name: +[""']?([^\s""'#]+)", RegexOptions.Multiline)]
    private static partial Regex ProjectName();

    [GeneratedRegex(@" HTTP_PORTS: ""\$\{(\w+_PORT)\}""")]
    private static partial Regex AspirePort();
}
