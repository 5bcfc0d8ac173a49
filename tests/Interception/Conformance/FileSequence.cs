using System.IO.Enumeration;
using System.Runtime.Versioning;
using System.Text;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Calls of File, Directory and FileStream on a few names, some of which become links. The whole tree follows each call.</summary>
[SupportedOSPlatform("linux")]
internal sealed class FileSequence : TreeSequence
{
    // Only root could use a file without these, and the umask of the computer may differ in the others.
    private const UnixFileMode OfOwner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly FileStream?[] _streams = new FileStream?[2];
    private FileSystemInfo? _info;

    protected override void Execute()
    {
        Directory.CreateDirectory(Full("d/e"));
        File.WriteAllText(Full("a"), "first");
        File.WriteAllText(Full("d/a"), "second");
        for (int step = 0; step < 20; step++)
        {
            (string text, int slot) = ($"<{step}>", Random.Next(2));
            Action[] kinds =
                [() => UseContent(text), ChangeNames, ChangeNames, UseLinks, UseAttributes, UseInfo, List, () => Open(slot)];
            (_streams[slot] is { } stream && Random.Next(3) == 0 ? () => UseStream(slot, stream, text) : Pick(kinds))();
            Ask("tree", string.Empty, () => TreeOf(Folder));
        }

        Array.ForEach(_streams, stream => Try("Dispose", string.Empty, () => stream?.Dispose()));
    }

    // One name in six is of the wrong kind, has no parent, or ends with a slash.
    private string AnyFile() => Random.Next(6) == 0
        ? Pick("d", "f", "x/a", "a/a", "a/", "b/", ".h", "l/", Random.Next(4) == 0 ? new('n', 256) : "d/e")
        : Pick("a", "a", "b", "d/a", "d/e/a", "l", "l/a", "f/a");

    private string AnyFolder() =>
        Random.Next(6) == 0 ? Pick("a", "a/", "x/y", "a/y", "d/", "l/", "f/", ".h") : Pick("d", "d/e", "f", "l", "l/e");

    private string AnyName() => Random.Next(3) == 0 ? AnyFolder() : AnyFile();

    private UnixFileMode AnyMode() =>
        OfOwner | Pick(UnixFileMode.None, UnixFileMode.GroupRead, UnixFileMode.OtherRead | UnixFileMode.OtherExecute);

    private void UseContent(string text)
    {
        string name = AnyFile(), path = Full(name);
        Pick<Action>(
            () => Try("WriteAllText", name, () => File.WriteAllText(path, text)),
            () => Try("AppendAllText", name, () => Wait(File.AppendAllTextAsync(path, text))),
            () => Try("ReadAllText", name, () => File.ReadAllText(path)))();
    }

    private void ChangeNames()
    {
        (string a, string b, string c, string d, string e, bool flag) =
            (AnyFile(), AnyFile(), AnyFile(), AnyFolder(), AnyFolder(), Pick(true, false));
        UnixFileMode mode = AnyMode();
        Pick<Action>(
            () => Try("File.Delete", a, () => File.Delete(Full(a))),
            () => Try("CreateDirectory", d, () => Directory.CreateDirectory(Full(d)).Exists),
            () => Try("CreateDirectory", $"{d} {mode}", () => Directory.CreateDirectory(Full(d), mode).Exists),
            () => Try("Directory.Delete", $"{d} {flag}", () => Directory.Delete(Full(d), flag)),
            () => Try("File.Move", $"{a} {b} {flag}", () => File.Move(Full(a), Full(b), flag)),
            () => Try("Directory.Move", $"{d} {e}", () => Directory.Move(Full(d), Full(e))),
            () => Try("Directory.Move", $"{a} {e}", () => Directory.Move(Full(a), Full(e))),
            () => Try("File.Copy", $"{a} {b} {flag}", () => File.Copy(Full(a), Full(b), flag)),
            () => Try("File.Replace", $"{a} {b} {(flag ? c : null)}", () => File.Replace(Full(a), Full(b), flag ? Full(c) : null)))();
    }

    // A target with ".." is absolute, because a moved link could otherwise lead out of the folder.
    private void UseLinks()
    {
        (string name, string other, bool flag) = (Random.Next(2) == 0 ? "l" : AnyName(), AnyName(), Pick(true, false));
        string target = Pick("a", "b", "d", "d", "d/e", "e", "l", "d/", "a/", "l/", "./a", Full("a"), Full("d"), Full("d/e/../a"));
        Pick<Action>(
            () => Try("File.CreateSymbolicLink", $"{name} {target}", () => File.CreateSymbolicLink(Full(name), target).Exists),
            () => Try("Directory.CreateSymbolicLink", $"{name} {target}", () => Directory.CreateSymbolicLink(Full(name), target).Exists),
            () => Try("CreateHardLink", $"{name} {other}", () => File.CreateHardLink(Full(name), Full(other)).Exists),
            () => Try("File.ResolveLinkTarget", $"{name} {flag}", () => File.ResolveLinkTarget(Full(name), flag)?.FullName),
            () => Try("Directory.ResolveLinkTarget", $"{name} {flag}", () => Directory.ResolveLinkTarget(Full(name), flag)?.FullName))();
    }

    private void UseAttributes()
    {
        (string name, UnixFileMode mode) = (AnyName(), AnyMode());
        string path = Full(name);
        Pick<Action>(
            () => Try("Exists", name, () => (File.Exists(path), Directory.Exists(path), Path.Exists(path))),
            () => Try("GetVersionInfo", name, () => System.Diagnostics.FileVersionInfo.GetVersionInfo(path).FileVersion),
            () => Try("GetAttributes", name, () => File.GetAttributes(path)),
            () => Try("GetUnixFileMode", name, () => ModeOf(File.GetUnixFileMode(path))),
            () => Try("SetUnixFileMode", $"{name} {mode}", () => File.SetUnixFileMode(path, mode)),
            () => Try("GetTimes", name, () => (AgeOf(File.GetLastWriteTimeUtc(path)), AgeOf(File.GetCreationTimeUtc(path)))),
            () => Try("File.SetLastWriteTime", name, () => File.SetLastWriteTimeUtc(path, Past)),
            () => Try("Directory.SetLastWriteTime", name, () => Directory.SetLastWriteTimeUtc(path, Past)),
            () => Try("SetCreationTime", name, () => File.SetCreationTimeUtc(path, Past)),
            () => Try("SetLastAccessTime", name, () =>
            {
                // Following a link reads it, which changes its time on most mounts.
                File.SetLastAccessTimeUtc(path, Past);
                return new FileInfo(path).LinkTarget ?? AgeOf(File.GetLastAccessTimeUtc(path));
            }),
            () => Try("SetAttributes", name, () =>
            {
                File.SetAttributes(path, FileAttributes.ReadOnly | FileAttributes.Hidden);
                (FileAttributes, string) seen = (File.GetAttributes(path), ModeOf(File.GetUnixFileMode(path)));
                File.SetAttributes(path, FileAttributes.Normal);
                return seen;
            }))();
    }

    // The object lives through later calls, and shows what it has read before them.
    private void UseInfo()
    {
        (string name, string other, bool isFolder, UnixFileMode mode) = (AnyName(), AnyName(), Random.Next(3) == 0, AnyMode());
        if (_info is null || Random.Next(4) == 0)
        {
            Try("new Info", $"{name} {isFolder}", () => _info = isFolder ? new DirectoryInfo(Full(name)) : new FileInfo(Full(name)));
        }

        FileSystemInfo info = _info!;
        Pick<Action>(
            () => Try("Info.Exists", string.Empty, () => (info.Exists, info.LinkTarget)),
            () => Try("Info.Attributes", string.Empty, () => (info.Attributes, ModeOf(info.UnixFileMode), AgeOf(info.LastWriteTimeUtc))),
            () => Try("Info.Length", string.Empty, () => (info as FileInfo)?.Length),
            () => Try("Info.Refresh", string.Empty, info.Refresh),
            () => Try("Info.Delete", string.Empty, info.Delete),
            () => Try("Info.LastWriteTime", string.Empty, () => info.LastWriteTimeUtc = Past),
            () => Try("Info.UnixFileMode", $"{mode}", () => info.UnixFileMode = mode),
            () => Try("Info.MoveTo", other, () =>
                (info is FileInfo file ? file.MoveTo : (Action<string>)((DirectoryInfo)info).MoveTo)(Full(other))))();
    }

    private void List()
    {
        (string name, string pattern) = (Pick(AnyFolder(), "."), Pick("*", "*", "*.*", "a*", "?", "", "e/*", "A", "*."));
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = Pick(true, false),
            MaxRecursionDepth = Pick(1, 3),
            AttributesToSkip = Pick(FileAttributes.None, FileAttributes.Hidden, FileAttributes.ReparsePoint, FileAttributes.Directory),
            MatchType = Pick(MatchType.Simple, MatchType.Win32),
            MatchCasing = Pick(MatchCasing.PlatformDefault, MatchCasing.CaseInsensitive),
            ReturnSpecialDirectories = Random.Next(5) == 0,
        };
        string path = Full(name), arguments = $"{name} {pattern} {options.RecurseSubdirectories} {options.MaxRecursionDepth} "
            + $"{options.AttributesToSkip} {options.MatchType} {options.MatchCasing} {options.ReturnSpecialDirectories}";
        Pick<Action>(
            () => Try("GetFiles", arguments, () => Sorted(Directory.GetFiles(path, pattern, options))),
            () => Try("GetDirectories", arguments, () => Sorted(Directory.GetDirectories(path, pattern, options))),
            () => Try("GetFileSystemInfos", arguments, () => Sorted(new DirectoryInfo(path).GetFileSystemInfos(pattern, options)
                .Select(static info => $"{info} {info.FullName} {info.Name} {info.GetType().Name} {info.Attributes}"))),
            () => Try("FileSystemEnumerable", arguments, () => Sorted(new FileSystemEnumerable<string>(
                path,
                static (ref entry) => $"{entry.ToSpecifiedFullPath()} {entry.Attributes} {entry.ToFileSystemInfo().Exists} "
                    + (entry.IsDirectory ? null : $"{entry.Length} {AgeOf(entry.LastWriteTimeUtc.UtcDateTime)}"),
                options))))();
    }

    private void Open(int slot)
    {
        string name = AnyFile();
        var options = new FileStreamOptions
        {
            Mode = Pick(Enum.GetValues<FileMode>()),
            Access = Pick(FileAccess.Read, FileAccess.Write, FileAccess.ReadWrite, FileAccess.ReadWrite),
            Share = Pick(FileShare.None, FileShare.Read, FileShare.ReadWrite, FileShare.Delete),
            Options = Pick(
                FileOptions.None, FileOptions.None, FileOptions.Asynchronous, FileOptions.DeleteOnClose, FileOptions.WriteThrough),
            BufferSize = Pick(0, 4096),
            PreallocationSize = Random.Next(12) == 0 ? 100 : 0,
            UnixCreateMode = Random.Next(6) == 0 ? AnyMode() : null,
        };
        string arguments = $"{slot} {name} {options.Mode} {options.Access} {options.Share} {options.Options} {options.BufferSize} "
            + $"{options.PreallocationSize} {options.UnixCreateMode}";
        Try("Open", arguments, () =>
        {
            Interlocked.Exchange(ref _streams[slot], null)?.Dispose();
            return (_streams[slot] = new FileStream(Full(name), options)).Name;
        });
    }

    private void UseStream(int slot, FileStream stream, string text)
    {
        (int number, bool flag, byte[] bytes, UnixFileMode mode) =
            (Random.Next(12), Pick(true, false), Encoding.UTF8.GetBytes(text), AnyMode());
        string arguments = $"{slot} {number} {flag}";
        Pick<Action>(
            () => Try("Write", arguments, () => stream.Write(bytes)),
            () => Try("WriteAsync", arguments, () => Wait(stream.WriteAsync(bytes).AsTask())),
            () => Try("Read", arguments, () => (stream.Read(new byte[number]), stream.Position)),
            () => Try("ReadAsync", arguments, () => (Wait(stream.ReadAsync(new byte[number]).AsTask()), stream.Position)),
            () => Try("Seek", arguments, () => stream.Seek(number - 4, flag ? SeekOrigin.End : SeekOrigin.Current)),
            () => Try("SetLength", arguments, () => stream.SetLength(number)),
            () => Try("Flush", arguments, () => stream.Flush(flag)),
            () => Try("Lock", arguments, () => (flag ? stream.Lock : (Action<long, long>)stream.Unlock)(number, 2)),
            () => Try("Properties", arguments, () => (stream.Length, stream.CanSeek, stream.SafeFileHandle.Type, stream.IsAsync)),
            () => Try("RandomAccess.Write", arguments, () => RandomAccess.Write(stream.SafeFileHandle, [bytes, bytes], number)),
            () => Try("RandomAccess.Read", arguments, () => RandomAccess.Read(stream.SafeFileHandle, [new byte[2], new byte[3]], number)),
            () => Try("RandomAccess.SetLength", arguments, () => RandomAccess.SetLength(stream.SafeFileHandle, number)),
            () => Try("Handle.SetUnixFileMode", $"{slot} {mode}", () => File.SetUnixFileMode(stream.SafeFileHandle, mode)),
            () => Try("Handle.SetLastWriteTime", arguments, () => File.SetLastWriteTimeUtc(stream.SafeFileHandle, Past)),
            () => Try("Handle.GetAttributes", arguments, () => (File.GetAttributes(stream.SafeFileHandle),
                ModeOf(File.GetUnixFileMode(stream.SafeFileHandle)), AgeOf(File.GetLastWriteTimeUtc(stream.SafeFileHandle)))),
            () => Try("Second handle", arguments, () =>
            {
                using var second =
                    new FileStream(new(stream.SafeFileHandle.DangerousGetHandle(), ownsHandle: false), FileAccess.Read, 0, flag);
                return (second.Length, second.IsAsync, second.ReadByte());
            }),
            () => Try("Dispose", arguments, () => Interlocked.Exchange(ref _streams[slot], null)!.Dispose()))();
    }
}
