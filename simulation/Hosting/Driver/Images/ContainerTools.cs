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

    private static readonly string[] Names = ["docker", "podman", Skopeo];

    /// <summary>Returns the path of an archive in the cache; null if no tool has the image.</summary>
    /// <param name="image">The name as it was written.</param>
    /// <param name="mayDownload">False to accept only an image that docker or podman already has.</param>
    /// <param name="failures">Receives the error of each tool.</param>
    public string? Obtain(string image, bool mayDownload, List<string> failures)
    {
        if (!IsAllowed() || ImageName.Parse(image) is not { } name)
        {
            return null;
        }

        // A local image of any tool comes before a download.
        string[] tools = [.. Names.Select(Locate).OfType<string>()];
        return tools.Select(tool => Attempt(tool, () => IsEngine(tool) ? Save(tool, image) : Copied(name)))
            .Concat(tools.Where(_ => mayDownload).Select(tool => Attempt(tool, () => Download(tool, name))))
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
        var other => throw new FormatException($"{PullVariable} must be 'missing' or 'never', not {Spelling.Quote(other)}"),
    };

    private string? Locate(string tool) => variables("PATH")?.Split(Path.PathSeparator)
        .Where(static folder => Path.IsPathRooted(folder)).Select(folder => Path.Join(folder, tool)).FirstOrDefault(File.Exists);

    private string? Download(string tool, ImageName name)
    {
        progress($"Downloading {name.Qualified} with {Path.GetFileName(tool)}");
        if (IsEngine(tool))
        {
            Run(tool, "pull", "--platform", StoredImage.OwnPlatform, name.Qualified);
            return Save(tool, name.Qualified);
        }

        return Store(name.Qualified, file => Run(
            tool, "--override-os", "linux", "--override-arch", "amd64", "copy", $"docker://{name.Qualified}", $"docker-archive:{file}"));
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

    private string? Copied(ImageName name) =>
        CachedFolder.TryUse(FolderOf(name.Qualified)) ? Path.Join(FolderOf(name.Qualified), ArchiveFile) : null;

    private string FolderOf(string key) => Path.Join(CacheFiles.FolderOfUser(variables), "image-archives", ContentCache.KeyOf([], key));

    private string Store(string key, Action<string> write)
    {
        CachedFolder.Ensure(FolderOf(key), CacheLimits.ImageArchives, empty => write(Path.Join(empty, ArchiveFile)));
        return Path.Join(FolderOf(key), ArchiveFile);
    }

    private void Run(string tool, params string[] arguments)
    {
        if (ToolProcess.Run(tool, arguments, "/", cancellation) is (not 0 and var code, _, var error))
        {
            throw new IOException(error.Trim().Split('\n')[^1] is [_, ..] last ? last : $"exit code {code}");
        }
    }
}
