using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.FileProviders.Physical;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Primitives;
using SimGraph.Regression.Ownership;

namespace SimGraph.Regression.Files;

// A copy has its whole original path below a temporary folder, so that ".." stays within that folder. A symbolic link becomes a copy of
// its target, since a write would follow it.
//
// The copies lack the content of bin, obj and node_modules. The folders beside the content root are not copied, so ".." does not find
// them.

/// <summary>Gives an application copies of its content root and its web root, and deletes them at the end. Thread-safe.</summary>
internal sealed class ScratchFiles : IDisposable
{
    private const long GibibytesMax = 4;

    // What has been copied, even if the application has deleted it since. It is also the lock.
    private readonly HashSet<string> _copied = [];
    private DirectoryInfo? _folder;
    private string? _original, _workingFolder;
    private long _bytes;

    public string ContentRoot => CopyOf(_original!);

    /// <summary>Copies the content root. It also becomes the working directory, unless that is the output folder of the tests.</summary>
    public void Enter(string contentRoot)
    {
        (_original, _folder) = (Path.GetFullPath(contentRoot), Directory.CreateTempSubdirectory("simgraph-"));
        string copy = ContentRoot;

        // Test frameworks choose the output folder, and parallel tests rely on that. Any other folder may have files of the user.
        if (!ContentFiles.IsOutputFolder(Environment.CurrentDirectory))
        {
            (_workingFolder, Environment.CurrentDirectory) = (Environment.CurrentDirectory, copy);
        }
    }

    /// <summary>Turns a setting that is a full path within the content root into that of the copy.</summary>
    public string? SubstituteFor(string? setting) =>
        _original is not null && setting is not null && !setting.Contains('\0', StringComparison.Ordinal)
        && Path.IsPathFullyQualified(setting) && ContentFiles.Contains(_original, setting) ? PathOfCopy(setting) : setting;

    public void Redirect(IHostEnvironment environment)
    {
        string given = environment.ContentRootPath;
        if (!IsCopy(given))
        {
            environment.ContentRootPath = ContentFiles.IsOutputFolder(given) ? ContentRoot : CopyOf(given);
            environment.ContentRootFileProvider = new PhysicalFileProvider(environment.ContentRootPath);
        }

        if (environment is not IWebHostEnvironment web)
        {
            return;
        }

        string? usual = Path.Join(web.ContentRootPath, "wwwroot") is var path && Directory.Exists(path) ? path : null;
        if ((web.WebRootPath is [_, ..] own ? CopyOf(own) : usual) is { } root && root != web.WebRootPath)
        {
            Directory.CreateDirectory(root);
            (web.WebRootPath, web.WebRootFileProvider) =
                (root, new CompositeFileProvider(new PhysicalFileProvider(root), web.WebRootFileProvider));
        }

        web.WebRootFileProvider = web.WebRootFileProvider as Copies ?? new Copies(this, web.WebRootFileProvider);
    }

    public void Dispose()
    {
        if (_workingFolder is not null)
        {
            Environment.CurrentDirectory = _workingFolder;
        }

        try
        {
            _folder?.Delete(recursive: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // A logger of the application may still have a file open. That must not replace the verdict.
        }
    }

    private bool IsCopy(string path) => ContentFiles.Contains(_folder!.FullName, path);

    private string PathOfCopy(string path) =>
        IsCopy(path) ? path : Path.Join(_folder!.FullName, Path.GetFullPath(path).Replace(":", null, StringComparison.Ordinal));

    private string CopyOf(string path)
    {
        lock (_copied)
        {
            string full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
            if (!IsCopy(full) && !_copied.Contains(full))
            {
                List<(string Path, FileSystemInfo Target)> entries = ContentFiles.In(full);
                Copy(full, Directory.Exists(full) ? new DirectoryInfo(full) : new FileInfo(full));
                entries.ForEach(entry => Copy(entry.Path, entry.Target));
            }

            return PathOfCopy(path);
        }
    }

    private void Copy(string path, FileSystemInfo source)
    {
        if (IsCopy(source.FullName) || !_copied.Add(path) || !source.Exists)
        {
            return;
        }

        string copy = PathOfCopy(path);
        Directory.CreateDirectory(source is DirectoryInfo ? copy : Path.GetDirectoryName(copy)!);
        _bytes += (source as FileInfo)?.Length ?? 0;
        if (_bytes >> 30 >= GibibytesMax)
        {
            throw new InconclusiveException($"The application runs in a copy of its files, but they have more than {GibibytesMax} GiB.");
        }

        try
        {
            // A pipe or a device has no length, and reading it might never end.
            if (source is FileInfo { Length: 0 })
            {
                File.WriteAllBytes(copy, []);
            }
            else if (source is FileInfo file)
            {
                file.CopyTo(copy);
            }
        }
        catch (FileNotFoundException)
        {
            // It has just been deleted.
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new InconclusiveException($"The application runs in a copy of its files, but {path} cannot be copied: {failure.Message}");
        }
    }

    // In development, the static web assets of the build lead to the original files.
    private sealed class Copies(ScratchFiles files, IFileProvider inner) : IFileProvider
    {
        public IFileInfo GetFileInfo(string subpath) => Of(inner.GetFileInfo(subpath));

        public IDirectoryContents GetDirectoryContents(string subpath) => inner.GetDirectoryContents(subpath) is { Exists: true } contents
            ? new Contents([.. contents.Select(Of).Where(static file => file.Exists)])
            : NotFoundDirectoryContents.Singleton;

        public IChangeToken Watch(string filter) => inner.Watch(filter);

        private IFileInfo Of(IFileInfo file) => file.PhysicalPath is not { } path || files.IsCopy(path) ? file
            : file.IsDirectory ? new PhysicalDirectoryInfo(new DirectoryInfo(files.CopyOf(path)))
            : new PhysicalFileInfo(new FileInfo(files.CopyOf(path)));
    }

    private sealed class Contents(IEnumerable<IFileInfo> files) : List<IFileInfo>(files), IDirectoryContents
    {
        bool IDirectoryContents.Exists => true;
    }
}
