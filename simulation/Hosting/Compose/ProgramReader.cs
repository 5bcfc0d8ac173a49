using System.Collections.Immutable;

namespace SimGraph.Hosting.Compose;

/// <summary>Finds the program of a service, and its arguments and variables, from the service's build context and Dockerfile.</summary>
/// <param name="input">Reads the files.</param>
/// <param name="variables">The variables of the project.</param>
/// <param name="services">All services of the project.</param>
internal sealed class ProgramReader(ComposeInput input, Interpolation variables, IReadOnlyList<ComposeNode> services)
{
    private readonly Dictionary<string, BuildContext> _contexts = new(StringComparer.Ordinal);

    /// <summary>Applies a value of <c>replace</c>, <c>upgrade</c> or <c>program</c> to a service, like an override file.</summary>
    public ComposeNode WithProgram(ComposeNode service, ComposeNode program)
    {
        ComposeNode changes = new LongForms(variables).OfService(LongForms.Wrap(program, "build"));
        if (changes.IsNull)
        {
            throw program.Expected("a build context, a project or a program");
        }

        // An entry point names a file of the previous image.
        bool isOtherImage = changes["build"] is not null;
        return service.WithEntries(service.AsMapping().Where(entry => !isOtherImage || entry.Key is not ("build" or "entrypoint")))
            .MergedWith(changes with { Overrides = false });
    }

    /// <summary>Returns the program of a service that has been changed by <see cref="WithProgram"/>.</summary>
    public HostedProgram ReadOther(ComposeNode service, ComposeNode program) =>
        Read(WithProgram(service, program)) is var result && result.Program is { } found ? found : throw new FormatException(result.Refusal);

    public ServiceProgram Read(ComposeNode service)
    {
        if ((service["build"] ?? BuildOfImage(service)) is not { } build)
        {
            return OfImage(service);
        }

        ComposeNode place = build["context"] ?? build.Entry("context", ".");
        string context = place.AsPath();
        if (File.Exists(context))
        {
            return Start(service, place, new ContainerImage(null), _ => [context]);
        }

        string dockerfile = (place.Line with { Folder = context }).FullPathOf(build["dockerfile"]?.AsText() ?? "Dockerfile");
        if (!Directory.Exists(context) || (build["dockerfile"] is not null && !File.Exists(dockerfile)))
        {
            return Refuse(service, place, place.Text!.Contains("://", StringComparison.Ordinal) || place.Text.StartsWith("git@", StringComparison.Ordinal)
                ? $"is built from the remote context {place.Text}"
                : $"is built from {SourceLine.Shorten(Directory.Exists(context) ? dockerfile : context)}, which does not exist");
        }

        BuildContext files = _contexts.GetValueOrDefault(context) ?? (_contexts[context] = new BuildContext(context, input, place.Line));
        ContainerImage image = build["dockerfile_inline"] is { } inline
            ? new Dockerfile(input, build).Read(inline.AsText(), inline.Line with { Number = inline.Line.Number + 1 })
            : File.Exists(dockerfile) ? new Dockerfile(input, build).Read(input.Read(dockerfile, place.Line), new SourceLine(dockerfile, context))
            : new ContainerImage(null);
        return Start(service, place, image, start => Find(start, image, files, dockerfile));
    }

    /// <summary>The one place that decides what stands in for an image that no service builds.</summary>
    private static ServiceProgram OfImage(ComposeNode service) => service["image"] is { } image
        ? Refuse(service, image, image.AsText().Length == 0 ? "is an image" : $"is the image {image.Text}")
        : Refuse(service, service, "has neither 'build' nor 'image'");

    private static ServiceProgram Refuse(ComposeNode service, ComposeNode place, string reason) =>
        new(null, $"{place.Line}: '{service.Key}' {reason}");

    private static string[] Find(StartCommand start, ContainerImage image, BuildContext files, string dockerfile)
    {
        if (start is { UsesDotnet: true } && start.Program?.EndsWith(".dll", StringComparison.OrdinalIgnoreCase) != true)
        {
            return files.FindProject(Path.GetFullPath(start.Program ?? ".", image.WorkingFolder).TrimEnd('/'), dockerfile);
        }

        string name = Path.GetFileName(start.Program?.Replace('\\', '/') ?? string.Empty);
        name = Path.GetExtension(name).ToLowerInvariant() is ".dll" or ".exe" ? name[..^".dll".Length] : name;
        string[] named = name.Length == 0 ? [] : files.FindAssembly(name, image.BuiltProjects, dockerfile);

        // The build may rename the assembly, or a script may start it.
        bool isOwn = start.UsesDotnet || (image.HasDotnet && (name.Length == 0 || name.EndsWith(".sh", StringComparison.Ordinal) || start.Program is ['.' or '/', ..]));
        return named.Length > 0 || !isOwn ? named : image.BuiltProjects is [var built, ..] ? files.FindProject(built, dockerfile) : files.OwnPrograms();
    }

    private ComposeNode? BuildOfImage(ComposeNode service) => service["image"]?.AsText() is { Length: > 0 } image
        ? services.FirstOrDefault(other => other["image"]?.Text == image && other["build"] is not null)?["build"] : null;

    private ServiceProgram Start(ComposeNode service, ComposeNode place, ContainerImage image, Func<StartCommand, string[]> find)
    {
        ImmutableSortedDictionary<string, string> environment = EnvironmentOf(service, image);
        ComposeNode? entryPoint = service["entrypoint"];
        string[] words = [.. entryPoint?.AsTexts() ?? image.EntryPoint, .. service["command"]?.AsTexts() ?? (entryPoint is null ? image.Command : [])];

        // Without a Dockerfile, the entry point is the project, as in an image that the SDK publishes.
        bool hasOnlyArguments = image.Base is null && entryPoint is null && words is not ["dotnet", ..] && ShellWords.ScriptOf(words) is null;
        StartCommand? start = hasOnlyArguments ? new StartCommand(null, words)
            : StartCommand.Of(words, place.Line, new Interpolation(input, environment.GetValueOrDefault, isShell: true));
        string[] found = start is null ? [] : find(start);
        if (found is not [var path])
        {
            string command = Spelling.Quote(ShellWords.ScriptOf(words) ?? string.Join(' ', words));
            return Refuse(service, place,
                found.Length > 1 ? $"could be any of {string.Join(", ", found.Take(5).Select(SourceLine.Shorten))}"
                : hasOnlyArguments ? $"has no Dockerfile and no .NET project in {SourceLine.Shorten(place.AsPath())}"
                : start is { UsesDotnet: true } ? $"runs {command}, but its project is not in {SourceLine.Shorten(place.AsPath())}"
                : words.Length == 0 ? $"is built from the image {image.Base}, and starts no .NET program"
                : $"runs {command}, which is not a .NET program of its build context");
        }

        bool isScript = start!.Program?.EndsWith(".sh", StringComparison.Ordinal) == true && !start.UsesDotnet;
        if (isScript || start.HasOtherCommands)
        {
            input.Note(place.Line, $"'{service.Key}' starts {Path.GetFileName(path)} directly, without the script or commands around it");
        }

        environment = environment.SetItems(start.Variables.Select(static text => text.Split('=', 2)).Select(static pair => KeyValuePair.Create(pair[0], pair[1])));
        return new ServiceProgram(new HostedProgram(path, [.. start.Arguments]) { Environment = environment.Remove("PWD") }, Health: image.Health)
        {
            Folder = image.WorkingFolder == "/" ? ContainerImage.ProgramFolder : image.WorkingFolder,
        };
    }

    private ImmutableSortedDictionary<string, string> EnvironmentOf(ComposeNode service, ContainerImage image)
    {
        var fromFiles = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (ComposeNode file in service["env_file"]?.AsList() ?? [])
        {
            ComposeNode path = file["path"] ?? throw file.Error("this item of 'env_file' has no path");
            if (file["required"]?.AsBoolean() != false || File.Exists(path.AsPath()))
            {
                EnvironmentFile.Read(input, path, name => variables[name], fromFiles, isRaw: file["format"]?.AsOneOf(["raw"]) is not null);
            }
        }

        return (service["environment"]?.AsMapping() ?? []).Aggregate(
            image.AllVariables().SetItems(fromFiles),
            static (all, variable) => variable.Text is null ? all.Remove(variable.Key) : all.SetItem(variable.Key, variable.Text));
    }
}
