using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>Reads the settings of an image from a Dockerfile, without executing anything.</summary>
/// <param name="input">Limits the size of variables.</param>
/// <param name="build">The key <c>build</c> of a service.</param>
internal sealed partial class Dockerfile(ComposeInput input, ComposeNode build)
{
    private readonly Dictionary<string, ContainerImage> _stages = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> _globalArguments = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _arguments = new(StringComparer.Ordinal);
    private readonly List<string> _built = [];
    private ContainerImage? _image;
    private string _stage = string.Empty;
    private bool _hasOwnCommand;

    private Interpolation Variables => field ??= new(
        input, name => _image?.Variables.GetValueOrDefault(name) ?? _arguments.GetValueOrDefault(name) ?? _image?.FindBaseVariable(name),
        isShell: true);

    public ContainerImage Read(string text, SourceLine start)
    {
        foreach ((string instruction, SourceLine line) in Instructions(text, start))
        {
            string[] parts = instruction.Split([' ', '\t'], 2, StringSplitOptions.TrimEntries);
            Apply(parts[0].ToUpperInvariant(), parts.ElementAtOrDefault(1) ?? string.Empty, line);
        }

        ContainerImage image = _stages[_stage] = _image ?? throw start.Error("the Dockerfile has no FROM");
        if (build["target"] is { Text: not "" } target && !_stages.TryGetValue(target.AsText(), out image!))
        {
            string hint = Spelling.Suggest(target.Text!, [.. _stages.Keys.Where(static name => name.Length > 0)]);
            throw target.Error($"{SourceLine.Shorten(start.File)} has no stage {Spelling.Quote(target.Text!)}{hint}");
        }

        return image with { BuiltProjects = _built };
    }

    /// <summary>Joins continued lines and here-documents, and leaves out comments.</summary>
    private static IEnumerable<(string Text, SourceLine Line)> Instructions(string text, SourceLine start)
    {
        string[] lines = text.Split('\n');
        char escape = BacktickDirective().IsMatch(text) ? '`' : '\\';
        var instruction = new StringBuilder();
        for (int i = 0, first = 0; i < lines.Length; i++)
        {
            string line = lines[i].TrimEnd();
            if (line.TrimStart() is "" or ['#', ..])
            {
                continue;
            }

            first = instruction.Length == 0 ? i : first;
            instruction.Append(line.EndsWith(escape) ? line[..^1] : line);
            if (line.EndsWith(escape) && i + 1 < lines.Length)
            {
                continue;
            }

            if (HereDocument().Match(instruction.ToString()) is { Success: true } here)
            {
                while (++i < lines.Length && lines[i].Trim() != here.Groups[1].Value)
                {
                    instruction.Append('\n').Append(lines[i]);
                }
            }

            yield return (instruction.ToString().Trim(), start with { Number = start.Number + first });
            instruction.Clear();
        }
    }

    private void Apply(string keyword, string rest, SourceLine line)
    {
        if (keyword == "FROM")
        {
            BeginStage(rest, line);
        }
        else if (keyword == "ARG")
        {
            ShellWords.Split(rest, line, Variables).ForEach(DeclareArgument);
        }
        else if (keyword == "RUN" && _image is not null)
        {
            FindBuilds(rest, line);
        }
        else if (_image is { } image)
        {
            _hasOwnCommand |= keyword == "CMD";
            _image = keyword switch
            {
                "ENV" => image with { Variables = image.Variables.SetItems(Assignments(rest, line)) },
                "WORKDIR" => image with
                {
                    WorkingFolder = (line with { Folder = image.WorkingFolder }).FullPathOf(Variables.Expand(rest.Trim('"'), line)),
                },
                "ENTRYPOINT" => image with { EntryPoint = CommandOf(rest), Command = _hasOwnCommand ? image.Command : [] },
                "CMD" => image with { Command = CommandOf(rest) },
                "EXPOSE" => image with { ExposedPort = image.ExposedPort ?? Variables.Expand(rest, line).Split(' ', '/')[0] },
                "VOLUME" => image with { Volumes = image.Volumes.AddRange(VolumesOf(rest, line)) },
                "HEALTHCHECK" => image with { Health = HealthOf(rest, line) },
                _ => image,
            };
        }
    }

    private void DeclareArgument(string declaration)
    {
        string[] parts = declaration.Split('=', 2);
        if ((build["args"]?[parts[0]]?.Text ?? parts.ElementAtOrDefault(1) ?? _globalArguments.GetValueOrDefault(parts[0])) is { } value)
        {
            _arguments[parts[0]] = value;
            if (_image is null)
            {
                _globalArguments[parts[0]] = value;
            }
        }
    }

    private void BeginStage(string rest, SourceLine line)
    {
        if (_image is not null)
        {
            _stages[_stage] = _image;
        }

        string[] words = [.. ShellWords.Split(rest, line, new Interpolation(input, _globalArguments.GetValueOrDefault, isShell: true))
            .Where(static word => !word.StartsWith("--", StringComparison.Ordinal))];
        _image = words is [var name, ..] ? _stages.GetValueOrDefault(name) ?? new ContainerImage(name)
            : throw line.Error("FROM names no image");
        (_stage, _hasOwnCommand) = (words is [_, _, var stage] ? stage : string.Empty, false);
        if (!_stages.ContainsKey(words[0]))
        {
            _arguments.Clear();
        }
    }

    private IEnumerable<KeyValuePair<string, string>> Assignments(string rest, SourceLine line)
    {
        List<string> words = ShellWords.Split(rest, line, Variables);
        return words is [var name, .. var value] && !name.Contains('=', StringComparison.Ordinal) ? [new(name, string.Join(' ', value))]
            : [.. words.Select(word => word.Split('=', 2) is [var key, var text] ? KeyValuePair.Create(key, text)
                : throw line.Error($"{Spelling.Quote(word)} is not of the form NAME=VALUE"))];
    }

    private IEnumerable<string> VolumesOf(string rest, SourceLine line) =>
        (ArrayOf(rest)?.Select(path => Variables.Expand(path, line)) ?? ShellWords.Split(rest, line, Variables))
            .Select((line with { Folder = "/" }).FullPathOf).Where(static path => path != "/");

    // RUN may contain any shell syntax, so it is searched instead of parsed.
    private void FindBuilds(string script, SourceLine line)
    {
        SourceLine place = line with { Folder = _image!.WorkingFolder };
        foreach (Match command in BuildCommand().Matches(script))
        {
            string arguments = Variables.Expand(command.Groups["arguments"].Value, line);
            if (command.Groups["cd"].Success)
            {
                place = place with { Folder = place.FullPathOf(arguments.Trim(' ', '"', '\'')) };
                continue;
            }

            string path = ProjectArgument().Match(arguments) is { Success: true } project ? project.Groups["path"].Value : ".";
            _built.Insert(command.Groups["publish"].Success ? 0 : _built.Count, place.FullPathOf(path));
        }
    }

    private static ComposeNode HealthOf(string rest, SourceLine line)
    {
        var health = new ComposeNode(line, "healthcheck");
        Match match = HealthInstruction().Match(rest);
        string[] test = match.Success ? ["CMD", .. CommandOf(match.Groups["command"].Value)] : ["NONE"];
        return health.WithEntries(match.Groups["name"].Captures
            .Zip(match.Groups["value"].Captures, (name, value) => health.Entry(name.Value.Replace('-', '_'), value.Value))
            .Append(health.Entry("test").WithItems(test.Select(word => health.Entry("test", word)))));
    }

    private static string[] CommandOf(string text) => ArrayOf(text) ?? ["/bin/sh", "-c", text];

    private static string[]? ArrayOf(string text)
    {
        try
        {
            if (text.StartsWith('[') && JsonSerializer.Deserialize<string[]>(text) is { } words && !words.Contains(null))
            {
                return words;
            }
        }
        catch (JsonException)
        {
            // Docker reads everything that is not a JSON array as the shell form.
        }

        return null;
    }

    [GeneratedRegex(@"\A(?:#.*\n)?#\s*escape\s*=\s*`", RegexOptions.IgnoreCase)]
    private static partial Regex BacktickDirective();

    [GeneratedRegex(@"^\s*(?i:RUN|COPY|ADD)\s(?:.*\s)?<<-?[""']?([A-Za-z_]\w*)")]
    private static partial Regex HereDocument();

    [GeneratedRegex(@"\b(?:(?<cd>cd)|dotnet[ \t]+(?:(?<publish>publish)|build))\b(?<arguments>[^;&|\n]*)")]
    private static partial Regex BuildCommand();

    // A project or a C# file anywhere, or a folder as the first argument.
    [GeneratedRegex(@"""(?<path>[^""]+\.(?:(?:cs|fs|vb)proj|cs\b))""|(?<![^\s'])(?<path>[^\s""']+\.(?:(?:cs|fs|vb)proj|cs\b))"
        + @"|^\s*[""']?(?<path>[\w.][^\s""']*)(?=[""'\s]|$)")]
    private static partial Regex ProjectArgument();

    [GeneratedRegex(@"^(?:--(?<name>[a-z-]+)=(?<value>\S+)\s+)*(?i:CMD)\s+(?<command>.*)")]
    private static partial Regex HealthInstruction();
}
