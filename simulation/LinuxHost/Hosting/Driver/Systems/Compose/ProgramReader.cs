using System.Collections.Immutable;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Documents;
using SimGraph.Hosting.Driver.Systems.Compose.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Syntax;
using static SimGraph.Hosting.Driver.Systems.Compose.ServiceProgram;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Finds the program of a service, and its arguments and variables, from the service's build context and Dockerfile.</summary>
/// <param name="input">Reads the files.</param>
/// <param name="variables">The variables of the project.</param>
/// <param name="services">All services of the project.</param>
/// <param name="images">Finds the images of services that are not built.</param>
internal sealed class ProgramReader(ComposeInput input, Interpolation variables, IReadOnlyList<ComposeNode> services, ServiceImages images)
{
    private const int CandidatesShownMax = 5;

    // The list of the builds that other programs have replaced. No file can have this key.
    private const string EarlierBuilds = "earlier builds";

    private readonly Dictionary<string, BuildContext> _contexts = new(StringComparer.Ordinal);

    /// <summary>Applies a value of <c>replace</c>, <c>upgrade</c> or <c>program</c> to a service, like an override file.</summary>
    public ComposeNode WithProgram(ComposeNode service, ComposeNode program)
    {
        ComposeNode changes = new LongForms(variables).OfService(LongForms.Wrap(program, "build"));

        // An entry point names a file of the previous image.
        string[] dropped = (changes["build"] ?? changes["image"]) is null ? [] : ["build", "entrypoint", .. AppHostDocument.ProblemKeys];
        ComposeNode earlier = service.Entry(EarlierBuilds).WithItems(BuildOf(service) is { } build ? [build] : []);
        IEnumerable<ComposeNode> kept = service.AsMapping().Where(entry => !dropped.Contains(entry.Key));
        return service.WithEntries(dropped is [] ? kept : kept.Select(ServiceImages.WithoutArchive))
            .MergedWith(service.Entry(service.Key).WithEntries(earlier))
            .MergedWith(changes with { Overrides = false });
    }

    /// <summary>Returns the program of a service after <see cref="WithProgram"/>.</summary>
    public HostedProgram ReadOther(ComposeNode service, ComposeNode program)
    {
        ServiceProgram result = Read(WithProgram(service, program));
        return result.Program ?? throw new UsageException(result.Refusal!);
    }

    public ServiceProgram Read(ComposeNode service, bool mayDownload = true)
    {
        if (AppHostDocument.RefusalOf(service) is { } reason)
        {
            return Refuse(service, service, reason);
        }

        if (ServiceImages.ArchiveOf(service) is not null || BuildOf(service) is not { } build)
        {
            return OfImage(service, mayDownload);
        }

        ComposeNode place = ContextOf(build);
        string context = place.AsPath();
        string dockerfile = DockerfileOf(build);
        if (!Path.Exists(context) || (build["dockerfile"] is not null && !File.Exists(dockerfile)))
        {
            return Refuse(service, place, place.Text!.Contains("://", StringComparison.Ordinal) || place.Text is ['g', 'i', 't', '@', ..]
                ? $"is built from the remote context {place.Text}"
                : $"is built from {SourceLine.Shorten(Path.Exists(context) ? dockerfile : context)}, which does not exist");
        }

        ContainerImage image = ReadDockerfile(build) ?? InheritedImage(service, place);
        _contexts.TryAdd(context, new BuildContext(context, input, place.Line));
        return Start(service, place, image with { Dockerfile = dockerfile }, _contexts[context]);
    }

    /// <summary>The image of a service, or the base image of its Dockerfile. Null if it has none that can be read.</summary>
    public string? ImageOf(ComposeNode service)
    {
        try
        {
            return BuildOf(service) is { } build ? ReadDockerfile(build)?.Base : service["image"]?.Text;
        }
        catch (UsageException)
        {
            // Read reports the error if the service is part of the system.
            return null;
        }
    }

    private static ComposeNode ContextOf(ComposeNode build) => build["context"] ?? build.Entry("context", ".");

    private static string DockerfileOf(ComposeNode build) =>
        (build.Line with { Folder = ContextOf(build).AsPath() }).FullPathOf(build["dockerfile"]?.AsText() ?? "Dockerfile");

    private ContainerImage? ReadDockerfile(ComposeNode build)
    {
        var reader = new Dockerfile(input, build);
        if (build["dockerfile_inline"] is { } inline)
        {
            return reader.Read(inline.AsText(), inline.Line with { Number = inline.Line.Number + 1 });
        }

        (ComposeNode context, string path) = (ContextOf(build), DockerfileOf(build));
        return File.Exists(path) ? reader.Read(input.Read(path, context.Line), new SourceLine(path, context.AsPath())) : null;
    }

    /// <summary>A program without a Dockerfile runs with the variables and folders of the image whose program it replaces.</summary>
    private ContainerImage InheritedImage(ComposeNode service, ComposeNode place)
    {
        var plain = new ContainerImage(null);
        if (service[EarlierBuilds]?.AsList().Select(TryReadDockerfile).OfType<ContainerImage>().LastOrDefault() is not { } image)
        {
            return plain;
        }

        if (!image.HasDotnet && service["volumes"] is null && !Directory.Exists(place.AsPath()))
        {
            input.Note(place.Line, $"'{service.Key}' lacks the files that its Dockerfile copies; mount those that it needs with 'volumes'");
        }

        string folder = image.WorkingFolder == "/" ? plain.WorkingFolder : image.WorkingFolder;
        return plain with { Variables = image.Variables, Volumes = image.Volumes, WorkingFolder = folder };
    }

    // A Dockerfile that cannot be read is a reason to replace its service.
    private ContainerImage? TryReadDockerfile(ComposeNode build)
    {
        try
        {
            return ReadDockerfile(build);
        }
        catch (UsageException error)
        {
            input.Note(build.Line, $"the settings of the replaced Dockerfile do not apply: {error.Message}");
            return null;
        }
    }

    // The other files of an image are unknown. So the program starts next to its own files, unless the service names another folder.
    private static (string Image, string Working) FoldersOf(ComposeNode service, ContainerImage image, StartCommand start)
    {
        string working = (service.Line with { Folder = image.WorkingFolder }).FullPathOf(service["working_dir"]?.AsText() ?? ".");
        string own = start switch
        {
            { Program: null, UsesDotnet: false } => image.WorkingFolder,
            { Program: ['/', ..] path, IsScript: false, IsProject: false } => Path.GetDirectoryName(path) ?? working,
            _ => working,
        };
        return (own, (service["working_dir"] ?? service["volumes"]?[working]) is null && !image.Volumes.Contains(working) ? own : working);
    }

    /// <summary>The one place that decides what runs for an image: an archive, else a preset, else what a container tool has.</summary>
    private ServiceProgram OfImage(ComposeNode service, bool mayDownload)
    {
        bool hasArchive = ServiceImages.ArchiveOf(service) is not null;
        if (!hasArchive && service["image"]?.AsText() is not [_, ..])
        {
            return service["image"] is { } empty ? Refuse(service, empty, "is an image")
                : Refuse(service, service, "has neither 'build' nor 'image'");
        }

        ServiceProgram In(ImageSettings settings) => ServiceImages.Read(service, settings, EnvironmentOf(service, settings.Variables));
        if ((hasArchive || !IsReplicated(service)) && images.FindStored(service) is { } stored)
        {
            return In(stored);
        }

        ComposeNode image = service["image"]!;
        ServiceProgram? preset = Preset.Of(image.Text) is null ? null
            : OfficialImage.Read(service, EnvironmentOf(service, new ContainerImage(image.Text).Variables), variables);
        List<string> failures = [];
        bool prefersPreset = preset?.Program is not null && Preset.OfOfficial(image.Text) is not null;
        if (!prefersPreset && !IsReplicated(service) && images.Obtain(service, mayDownload, failures) is { } obtained)
        {
            return In(obtained);
        }

        string reason = $"is the image {image.Text}, which {ImageFinder.DescribeMissing(failures)}";
        ServiceProgram result = preset ?? Refuse(service, image, reason);
        return result with { LacksImage = result.Program is null && Preset.OfOfficial(image.Text) is null };
    }

    // Only a preset can set up a standby and its primary.
    private bool IsReplicated(ComposeNode service) => services.Any(other =>
        other[ComposeKeys.Extension]?["standby-of"] is { } primary && (other.Key == service.Key || primary.Text == service.Key));

    private ComposeNode? BuildOf(ComposeNode service) => service["build"] ?? BuildOfImage(service);

    private ComposeNode? BuildOfImage(ComposeNode service) => service["image"]?.AsText() is { Length: > 0 } image
        ? services.FirstOrDefault(other => other["image"]?.Text == image && other["build"] is not null)?["build"] : null;

    private ServiceProgram Start(ComposeNode service, ComposeNode place, ContainerImage image, BuildContext context)
    {
        ImmutableSortedDictionary<string, string> environment = EnvironmentOf(service, image.AllVariables());
        var shell = new Interpolation(input, environment.GetValueOrDefault, isShell: true);
        string[]? entryPoint = service["entrypoint"]?.AsTexts();
        IEnumerable<string> tail = service["command"]?.AsTexts() ?? (entryPoint is null ? image.Command : []);
        string[] words = [.. entryPoint ?? image.EntryPoint, .. tail];

        // Without a Dockerfile, the entry point is the project, as in an image that the SDK publishes.
        bool isImplicit = image.Base is null && entryPoint is null && words is not ["dotnet", ..] && ShellWords.ScriptOf(words) is null;
        bool needsShell = NativeShell.IsNeeded(place.AsPath(), words);
        StartCommand? start = isImplicit || needsShell ? new StartCommand(null, words) : StartCommand.Of(words, place.Line, shell);
        if (start is { IsScript: true } && image.HasDotnet && context.FindScript(start.Program!, image) is { } script)
        {
            start = start.InScript(input.Read(script, place.Line), place.Line, shell) ?? start;
        }

        string[] named = start is null ? [] : context.FindProgram(start, image);
        string[] found = named.Length > 0 || start is null ? named : context.GuessProgram(start, image);
        string command = Spelling.Quote(ShellWords.ScriptOf(words) ?? string.Join(' ', words));
        if (found is not [var path])
        {
            return Refuse(service, place,
                found.Length > 1 ? $"could be any of {string.Join(", ", found.Take(CandidatesShownMax).Select(SourceLine.Shorten))}"
                : isImplicit ? $"has no Dockerfile and no .NET project in {SourceLine.Shorten(place.AsPath())}"
                : start is { UsesDotnet: true } ? $"runs {command}, but its project is not in {SourceLine.Shorten(place.AsPath())}"
                : words.Length == 0 ? $"has no command{(image.Base is null ? null : $" but that of the image {image.Base}")}"
                : $"runs {command}, which is not a .NET program of its build context");
        }

        if (named.Length == 0 || start!.HasOtherCommands)
        {
            input.Note(place.Line, $"'{service.Key}' starts {Path.GetFileName(path)} directly, instead of {command}");
        }

        environment = start!.Variables.Select(static text => text.Split('=', 2))
            .Aggregate(environment, static (all, pair) => all.SetItem(pair[0], pair[1]));
        (string imageFolder, string workingFolder) = FoldersOf(service, image, start);
        var program = new HostedProgram(path, [.. start.Arguments]) { Environment = environment.Remove("PWD") };
        return new ServiceProgram(needsShell ? NativeShell.Around(program, workingFolder == imageFolder ? imageFolder : null) : program)
        {
            Health = image.Health,
            Volumes = image.Volumes,
            ImageFolder = imageFolder,
            WorkingFolder = workingFolder,
        };
    }

    private ImmutableSortedDictionary<string, string> EnvironmentOf(ComposeNode service, ImmutableSortedDictionary<string, string> ofImage)
    {
        var own = (service["environment"]?.AsMapping() ?? []).ToDictionary(static one => one.Key, static one => one.Text);
        var fromFiles = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (ComposeNode file in service["env_file"]?.AsList() ?? [])
        {
            ComposeNode path = file["path"] ?? throw file.Error("this item of 'env_file' has no path");
            if (file["required"]?.AsBoolean() != false || File.Exists(path.AsPath()))
            {
                bool isRaw = file["format"]?.AsOneOf(["raw"]) is not null;
                EnvironmentFile.Read(input, path, name => variables[name] ?? own.GetValueOrDefault(name), fromFiles, isRaw);
            }
        }

        return own.Aggregate(
            ofImage.SetItems(fromFiles),
            static (all, variable) => variable.Value is null ? all.Remove(variable.Key) : all.SetItem(variable.Key, variable.Value));
    }
}
