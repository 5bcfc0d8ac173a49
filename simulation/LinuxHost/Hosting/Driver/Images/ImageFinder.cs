// In the folders of SIMGRAPH_IMAGES, the image mongo is also used for mirror.example/hub/mongo. An image without a name is named after its
// file.
//
// Container images are the general way to run a server. A preset imitates one image with an installed server, which does not extend to all
// the servers and versions that teams use. An installed preset is still preferred to a download, so that PostgreSQL, Redis and NATS need
// no network. SimGraph reads archives of images, and has no container engine, registry client or Dockerfile builder. Docker, podman and
// skopeo already have the user's credentials and mirrors. An image's files lie below the simulated disk, and the simulator already answers
// each call with a path, so it needs no namespace or chroot.

using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>Finds images by path, name or digest. Its methods throw <see cref="UsageException"/> for an unusable archive.</summary>
/// <param name="variables">The environment variables of the process.</param>
/// <param name="progress">Receives a message before each slow step.</param>
/// <param name="cancellation">Cancels reading and downloading.</param>
internal sealed class ImageFinder(Func<string, string?> variables, Action<string> progress, CancellationToken cancellation)
{
    public const string FoldersVariable = "SIMGRAPH_IMAGES";

    private readonly ImageCache _cache = new(CacheFiles.FolderOfUser(variables), cancellation);
    private readonly ContainerTools _tools = new(variables, progress, cancellation);

    /// <summary>Continues a sentence about an image that was not found.</summary>
    /// <param name="failures">The errors of the container tools.</param>
    public static string DescribeMissing(List<string> failures) =>
        $"is in no folder of {FoldersVariable}{string.Concat(failures.Select(static failure => $" ({failure})"))}";

    /// <summary>Returns the only image of an archive, or else the one with the name.</summary>
    /// <param name="archive">A full path.</param>
    /// <param name="image">The name; may be empty.</param>
    /// <param name="note">Receives a sentence if the image has another tag.</param>
    public ImageSettings InArchive(string archive, string image, Action<string> note) => Accept(Select(archive, image, note));

    /// <summary>Like <see cref="InArchive"/>, for all archives of <see cref="FoldersVariable"/>. Returns null if none matches.</summary>
    public ImageSettings? InFolders(string image, Action<string> note)
    {
        // An unreadable archive may be the wanted one, so nothing may stand in for it.
        List<string> failures = [];
        StoredImage[] all = ListReadable(FolderArchives(), failures);
        if (Match(all, image, failures is [] ? note : null) is { } found)
        {
            return Accept(found);
        }

        return failures is [var first, ..] ? throw new UsageException(first) : null;
    }

    /// <inheritdoc cref="ContainerTools.Obtain" path="/param"/>
    /// <summary>Returns null if no container tool has the image.</summary>
    public ImageSettings? FromTool(string image, bool mayDownload, List<string> failures) =>
        _tools.Obtain(image, mayDownload, failures) is { } archive
            ? InArchive(archive, string.Empty, progress) with { Archive = null } : null;

    /// <summary>Returns the folder of the image with exactly this digest, and unpacks it first if necessary.</summary>
    public string Unpack(ImageRoot root)
    {
        if (_cache.Find(root.Digest) is { } folder)
        {
            return folder;
        }

        List<string> findings = root.ForbidsDownload ? ["its pull_policy forbids a download"] : [];
        StoredImage? Search(IEnumerable<string?> archives, bool isNamed)
        {
            StoredImage[] all = Array.FindAll(ListReadable(archives.OfType<string>(), findings), static image => image.CanRun);
            if ((Match(all, root.Name, static _ => { }) ?? (isNamed ? all.FirstOrDefault() : null)) is { } other)
            {
                findings.Add($"{SourceLine.Shorten(other.Archive)} has {other.Digest} instead");
            }

            return Array.Find(all, image => image.Digest == root.Digest);
        }

        StoredImage found = Search([root.Archive], isNamed: true) ?? Search(FolderArchives(), isNamed: false)
            ?? Search([_tools.Obtain(root.Name, mayDownload: !root.ForbidsDownload, findings)], isNamed: true)
            ?? throw new UsageException(
                $"the run needs the image {root.Name} with the digest {root.Digest}, which this machine lacks"
                + $"{string.Concat(findings.Distinct().Select(static finding => $"; {finding}"))}. "
                + $"Save it on the machine that has it, and name the folder of the archive in {FoldersVariable}.");
        progress($"Unpacking {root.Name}");
        _cache.Verify(found);
        return _cache.Unpack(found);
    }

    /// <summary>Without a receiver for the note, no other tag stands in.</summary>
    private static StoredImage? Match(IEnumerable<StoredImage> images, string image, Action<string>? note)
    {
        if (ImageName.Parse(image) is not { } wanted)
        {
            return null;
        }

        images = images.OrderByDescending(static one => one.CanRun);
        if (wanted.Digest is { } digest)
        {
            return images.FirstOrDefault(one => one.Manifests.Append(one.Digest).Contains(digest));
        }

        (StoredImage? best, string? name, bool isExact) = (
            from one in images
            from own in one.Names
            let likeness = wanted.LikenessOf(ImageName.Parse(own))
            where likeness is { } known && (known is { HasRepository: true, HasTag: true } || note is not null)
            orderby likeness descending
            select (one, own, likeness is { HasRepository: true, HasTag: true })).FirstOrDefault();
        if (best is not null && !isExact)
        {
            note!($"{name} of {SourceLine.Shorten(best.Archive)} stands in for the image {image}");
        }

        return best;
    }

    private static bool IsLayout(string path) => File.Exists(Path.Join(path, "oci-layout"));

    private static IEnumerable<string> ArchivesAt(string path)
    {
        try
        {
            return File.Exists(path) || IsLayout(path) ? [path] : Directory.GetFileSystemEntries(path).Order(StringComparer.Ordinal)
                .Where(static entry => ImageManifestReader.Extension.IsMatch(entry) || IsLayout(entry));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{FoldersVariable} names {path}, which is not a readable folder", failure);
        }
    }

    private IEnumerable<string> FolderArchives() =>
        (variables(FoldersVariable) ?? string.Empty).Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(static path => ArchivesAt(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))));

    private StoredImage[] ListReadable(IEnumerable<string> archives, List<string> failures)
    {
        List<StoredImage> images = [];
        foreach (string archive in archives)
        {
            try
            {
                images.AddRange(_cache.List(archive));
            }
            catch (UsageException failure)
            {
                failures.Add(failure.Message);
            }
        }

        return [.. images];
    }

    private StoredImage Select(string archive, string image, Action<string> note)
    {
        IReadOnlyList<StoredImage> all = _cache.List(archive);
        StoredImage[] runnable = [.. all.Where(static one => one.CanRun).DistinctBy(static one => one.Digest)];
        if (Match(all, image, note) is { } named)
        {
            return named;
        }

        if (ImageName.Parse(image)?.Digest is { } digest && runnable is [var first, ..])
        {
            throw ImageArchive.Error(archive, $"has no image with the digest {digest}, but one with {first.Digest}");
        }

        // The variants of one image have the same names.
        return runnable.Select(static one => one.Names[0]).Distinct().ToArray() is { Length: > 1 } names
            ? throw ImageArchive.Error(archive, $"has several images; select one with 'image': {string.Join(", ", names)}")
            : runnable.Concat(all).FirstOrDefault() ?? throw ImageArchive.Error(archive, "has no image");
    }

    private ImageSettings Accept(StoredImage image)
    {
        if (!image.CanRun)
        {
            throw ImageArchive.Error(
                image.Archive,
                $"has an image for {image.Platform}, but only {StoredImage.OwnPlatform} can run; "
                + $"pull or build it with --platform {StoredImage.OwnPlatform}");
        }

        _cache.Verify(image);
        return new ImageSettings(image.Digest, image.Configuration) { Archive = image.Archive };
    }
}
