// With skopeo, a tag is copied again when it has moved; without its registry, the last copy is used.

using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>Obtains archives through docker, podman or skopeo, which know the user's registries and credentials.</summary>
/// <param name="variables">The environment variables of the process.</param>
/// <param name="progress">Receives a message before each slow step.</param>
/// <param name="cancellation">Kills the tool.</param>
internal sealed class ContainerTools(Func<string, string?> variables, Action<string> progress, CancellationToken cancellation)
{
    private const string PullVariable = "SIMGRAPH_PULL";
    private const string Skopeo = "skopeo";
    private const string ArchiveFile = "image.tar";
    private const string NameFile = "name.txt";

    private static readonly string[] Names = ["docker", "podman", Skopeo];

    /// <summary>Returns the path of an archive in the cache; null if no tool has the image.</summary>
    /// <param name="image">The name as it was written.</param>
    /// <param name="mayDownload">False to accept only an image that a tool has already obtained.</param>
    /// <param name="failures">Receives the error of each tool.</param>
    public string? Obtain(string image, bool mayDownload, List<string> failures)
    {
        if (!IsAllowed() || ImageName.Parse(image) is not { } name)
        {
            return null;
        }

        // A local image of an engine comes before a download. A tag may have moved since skopeo has copied it, so that copy comes last.
        string[] tools = [.. Names.Select(Locate).OfType<string>()];
        return tools.Where(IsEngine).Select(tool => Attempt(tool, () => Save(tool, image)))
            .Concat(tools.Where(_ => mayDownload).Select(tool => Attempt(tool, () => Download(tool, name))))
            .Concat(tools.Where(static tool => !IsEngine(tool)).Select(tool => Attempt(tool, () => LatestCopy(name))))
            .FirstOrDefault(static archive => archive is not null);

        string? Attempt(string tool, Func<string?> obtain)
        {
            try
            {
                return obtain();
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                failures.Add($"{Path.GetFileName(tool)}: {failure.Message}");
                return null;
            }
        }
    }

    private static bool IsEngine(string tool) => Path.GetFileName(tool) != Skopeo;

    private bool IsAllowed() => variables(PullVariable) switch
    {
        null or "" or "missing" => true,
        "never" => false,
        var other => throw new UsageException($"{PullVariable} must be 'missing' or 'never', not {Spelling.Quote(other)}"),
    };

    private string? Locate(string tool) => variables("PATH")?.Split(Path.PathSeparator)
        .Where(static folder => Path.IsPathRooted(folder)).Select(folder => Path.Join(folder, tool)).FirstOrDefault(File.Exists);

    private string? Download(string tool, ImageName name)
    {
        if (!IsEngine(tool))
        {
            return Copy(tool, name);
        }

        progress($"Downloading {name.Qualified} with {Path.GetFileName(tool)}");
        Run(tool, "pull", "--platform", StoredImage.OwnPlatform, name.Qualified);
        return Save(tool, name.Qualified);
    }

    // The key of a tag includes its current manifest, so a tag that has moved is copied again.
    private string Copy(string skopeo, ImageName name)
    {
        string source = $"docker://{name.Qualified}";
        string manifest = name.Digest is null ? Run(skopeo, "inspect", "--raw", source) : string.Empty;
        return Store(name.Qualified + manifest, file =>
        {
            progress($"Downloading {name.Qualified} with {Skopeo}");
            Run(skopeo, "--override-os", "linux", "--override-arch", "amd64", "copy", source, $"docker-archive:{file}");
            File.WriteAllText(Path.Join(Path.GetDirectoryName(file), NameFile), name.Qualified);
        });
    }

    // The key is the engine's ID of the image, so a rebuilt image is saved again.
    private string? Save(string engine, string image)
    {
        (int code, string id, _) = ToolProcess.Run(engine, ["image", "inspect", "--format", "{{.Id}}", image], "/", cancellation);
        return code != 0 ? null : Store(id.Trim(), file =>
        {
            progress($"Saving {image} with {Path.GetFileName(engine)}");
            Run(engine, "save", "--output", file, id.Trim());
        });
    }

    private string? LatestCopy(ImageName name)
    {
        string parent = Path.GetDirectoryName(FolderOf(name.Qualified))!;
        bool HasName(string file) => File.Exists(file) && File.ReadAllText(file) == name.Qualified;
        string[] folders = Directory.Exists(parent) ? Directory.GetDirectories(parent) : [];
        IEnumerable<string> copies = folders.Where(folder => HasName(Path.Join(folder, NameFile)));
        if (copies.OrderByDescending(Directory.GetLastWriteTimeUtc).FirstOrDefault(CachedFolder.TryUse) is not { } latest)
        {
            return null;
        }

        progress($"Using the last copy of {name.Qualified}, without a check of its registry");
        return Path.Join(latest, ArchiveFile);
    }

    private string FolderOf(string key) => Path.Join(CacheFiles.FolderOfUser(variables), "image-archives", ContentCache.KeyOf([], key));

    private string Store(string key, Action<string> write)
    {
        CachedFolder.Ensure(FolderOf(key), CacheLimits.ImageArchives, empty => write(Path.Join(empty, ArchiveFile)));
        return Path.Join(FolderOf(key), ArchiveFile);
    }

    private string Run(string tool, params string[] arguments)
    {
        (int code, string output, string error) = ToolProcess.Run(tool, arguments, "/", cancellation);
        if (code != 0)
        {
            throw new IOException(error.Trim().Split('\n')[^1] is [_, ..] last ? last : $"exit code {code}");
        }

        return output;
    }
}
