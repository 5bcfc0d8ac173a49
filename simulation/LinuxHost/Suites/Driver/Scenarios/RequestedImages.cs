using System.Collections.Immutable;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>Decides once for each name what runs when tests start a container: an image, or the installed server of a preset.</summary>
/// <param name="recorded">In a replay, the <see cref="Digests"/> of the recording; otherwise null.</param>
/// <param name="variables">The environment variables of the process.</param>
/// <param name="progress">Receives notes, and a message before each slow step.</param>
internal sealed class RequestedImages(
    IReadOnlyDictionary<string, string>? recorded, Func<string, string?> variables, Action<string> progress)
{
    private readonly Dictionary<string, string?> _folders = new(StringComparer.Ordinal);

    /// <summary>The digest of each image that has been used. Any thread may read it.</summary>
    public ImmutableSortedDictionary<string, string> Digests { get; private set; } =
        ImmutableSortedDictionary.CreateRange(StringComparer.Ordinal, recorded ?? new Dictionary<string, string>());

    /// <summary>Reports a missing image before a replay starts, instead of as a failure of its test.</summary>
    /// <exception cref="UsageException">An image of the recording is missing.</exception>
    public void UnpackRecorded(CancellationToken cancellation)
    {
        foreach (string image in recorded?.Keys ?? [])
        {
            _ = FolderOf(image, cancellation);
        }
    }

    /// <exception cref="UsageException">The container cannot run.</exception>
    public HostedService Describe(ContainerRequest request, CancellationToken cancellation)
    {
        if (request.LocalPort is not null || FolderOf(request.Image, cancellation) is not { } folder)
        {
            return OfPreset(request);
        }

        ImageSettings image = ImageCache.SettingsIn(folder, Digests[request.Image]);
        HostedProgram program = image.ProgramOf(
            request.Image, request.EntryPoint is [] ? null : request.EntryPoint, request.Command is [] ? null : request.Command,
            request.User) ?? throw new UsageException("it has no command");
        program = program with { Path = folder, Environment = image.Variables.SetItems(request.Variables).Remove("PWD") };
        return new HostedService(Path.GetFileName(ImageName.Parse(request.Image)!.Repository), program)
        {
            WorkingFolder = request.WorkingFolder ?? image.WorkingFolder,
            Volumes = [.. image.Volumes.Select(static target => new ServiceVolume(target))],
            StopSignal = image.StopSignal,
            Health = image.Health,
        };
    }

    // A team's own registry mirrors the official images under their names.
    private static string WithoutRegistry(string image) =>
        image.Split('/', 2) is [var host, var name] && host.AsSpan().ContainsAny('.', ':') ? name : image;

    private HostedService OfPreset(ContainerRequest request)
    {
        string image = request.Image;
        Preset preset = Preset.Of(image)!;
        InstalledServer server = new ServerSearch(image, variables).Require();
        string[] words = [.. request.EntryPoint.Where(static word => word.Length > 0), .. request.Command];
        string folder = request.WorkingFolder ?? preset.WorkingFolder;
        bool IsMounted(string path) => request.Files.Any(file => file.Path == ServiceFiles.Normalize(path, folder));
        HostedProgram program = ServerCommand.Find(server, words, IsMounted)
            ?? throw new UsageException($"its command {words[0]} is neither {preset.Title} nor another installed program");
        return new HostedService(preset.Repository, program with { Environment = request.Variables })
        {
            Image = image,
            WorkingFolder = folder,
            StopSignal = preset.StopSignal,
        };
    }

    // Null stands for a preset, here and below.
    private string? FolderOf(string image, CancellationToken cancellation)
    {
        if (!_folders.TryGetValue(image, out string? folder))
        {
            var finder = new ImageFinder(variables, progress, cancellation);
            string? digest = recorded?.GetValueOrDefault(image) ?? Find(image, finder)?.Digest;
            _folders[image] = folder = digest is null ? null : finder.Unpack(new ImageRoot(image, digest));
            Digests = digest is null ? Digests : Digests.SetItem(image, digest);
        }

        return folder;
    }

    private ImageSettings? Find(string image, ImageFinder finder)
    {
        // A recording without a digest for the image has used the preset.
        bool hasPreset = Preset.Of(image) is not null;
        if (hasPreset && recorded is not null)
        {
            return null;
        }

        List<string> failures = [];
        ImageSettings? found = finder.InFolders(image, progress);

        // A name with an unknown path may be that of another image, so a container tool is asked first.
        bool isOfficial = hasPreset && Preset.OfOfficial(WithoutRegistry(image)) is not null;
        if (found is null && !(isOfficial && InstalledServer.Find(image, variables) is not null))
        {
            found = finder.FromTool(image, mayDownload: true, failures);
        }

        // The error of a preset says only how to install its server.
        if (found is null && hasPreset && failures is not [])
        {
            progress($"The image {image} {ImageFinder.DescribeMissing(failures)}.");
        }

        return found is not null || hasPreset ? found : throw new UsageException(
            $"the image {ImageFinder.DescribeMissing(failures)}. Save it there, or leave the test out with --filter");
    }
}
