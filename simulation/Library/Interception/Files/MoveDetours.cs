using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Files.FileCalls;
using static SimGraph.Simulation.Interception.Files.FolderDetours;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Deletes, moves, replaces and copies the files of a machine's disk.</summary>
internal static class MoveDetours
{
    [Replaces(Names, "DeleteFile")]
    public static void Delete(string path) => Check(
        PathCalls.Unlink(path) switch
        {
            ErrorNumber.NoSuchFile => IsFolder(Path.GetDirectoryName(path)) ? 0 : ErrorNumber.NotDirectory,
            ErrorNumber.IsDirectory => ErrorNumber.AccessDenied,
            var error => error,
        },
        path);

    [Replaces(Names, "MoveFile")]
    private static void Move(string source, string target, bool overwrites)
    {
        if (overwrites)
        {
            int error = PathCalls.Rename(source, target);
            Check(error == ErrorNumber.CrossDevice ? 0 : error, target);
            if (error == ErrorNumber.CrossDevice)
            {
                Copy(source, target, overwrites: true);
                Delete(source);
            }
        }
        else if (NodeOf(source) is not { } moved || NodeOf(target)?.Number is { } other && other != moved.Number
            || PathCalls.Rename(source, target) != 0)
        {
            // Unlike a rename, a link fails if its name is taken.
            LinkOrCopy(source, target);
            Delete(source);
        }
    }

    [Replaces(Names, "MoveDirectory")]
    private static void MoveFolder(string source, string target)
    {
        (string from, string to) = (Path.TrimEndingDirectorySeparator(source), Path.TrimEndingDirectorySeparator(target));
        (NodeStatus? moved, NodeStatus? replaced) = (NodeOf(from), NodeOf(to));
        bool isSame = replaced is not null && replaced.Value.Number == moved?.Number;
        if (from == to || (isSame && Path.GetFileName(from) == Path.GetFileName(to)))
        {
            throw new IOException("Source and destination path must be different.");
        }

        if (replaced is not null && !isSame)
        {
            throw moved is null ? NoFolder(source)
                : new IOException($"Cannot create '{target}' because a file or directory with the same name already exists.");
        }

        if (PathCalls.Rename(source, to) is var error and not 0)
        {
            throw error == ErrorNumber.NotDirectory ? new IOException(NoFolder(source).Message) : ExceptionOfFolder(error, source);
        }
    }

    [Replaces(Names, "ReplaceFile")]
    private static void Replace(string source, string target, string? backup)
    {
        Check(PathCalls.Stat(source, followsLast: false, out NodeStatus moved), source);
        NodeStatus? replaced = NodeOf(target);
        if (moved.Type == NodeStatus.Folder || replaced?.Type == NodeStatus.Folder)
        {
            string folder = moved.Type == NodeStatus.Folder ? source : target;
            throw new UnauthorizedAccessException($"The specified path '{folder}' is not a file.");
        }

        if (moved.Number == replaced?.Number)
        {
            throw new IOException($"The source '{source}' and destination '{target}' are the same file.");
        }

        if (backup is not null)
        {
            Check(PathCalls.Unlink(backup) is var error and not ErrorNumber.NoSuchFile ? error : 0, backup);
            LinkOrCopy(target, backup);
        }
        else if (PathCalls.Stat(target, followsLast: true, out _) == ErrorNumber.NoSuchFile)
        {
            throw NoFile(target);
        }

        if (PathCalls.Rename(source, target) is var failure and not 0)
        {
            throw failure == ErrorNumber.NoSuchFile ? NoFile(source) : ExceptionOf(failure, target);
        }
    }

    [Replaces(Names, "CopyFile")]
    private static void Copy(string source, string target, bool overwrites)
    {
        using var original = new FileStream(source, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0);
        if (!overwrites && IsFolder(target) && !Path.EndsInDirectorySeparator(target))
        {
            throw new IOException($"The target file '{target}' is a directory, not a file.");
        }

        NodeStatus status = FileFacts.Of(original.SafeFileHandle).Own;
        int mode = status.Mode & NodeStatus.AllPermissions;
        using SafeFileHandle handle = OpeningDetours.Open(
            target, overwrites ? FileMode.Create : FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None, FileOptions.None,
            preallocation: 0, (UnixFileMode)mode);
        using var copy = new FileStream(handle, FileAccess.Write, bufferSize: 0);
        original.CopyTo(copy);

        // A device has no attributes that could be copied.
        _ = FileDetours.Changed(handle).ChangeAttributes(
            node => (node.Mode, node.AccessedAt, node.WrittenAt) = (mode, status.AccessedAt, status.WrittenAt));
    }

    private static NodeStatus? NodeOf(string path) => PathCalls.Stat(path, followsLast: false, out NodeStatus status) == 0 ? status : null;

    private static void LinkOrCopy(string source, string target)
    {
        switch (PathCalls.Link(source, target))
        {
            case ErrorNumber.CrossDevice or ErrorNumber.NotPermitted:
                Copy(source, target, overwrites: false);
                break;
            case ErrorNumber.NoSuchFile:
                throw IsFolder(Path.GetDirectoryName(target)) ? ExceptionOf(ErrorNumber.NoSuchFile, source) : NoFolder(target);
            case var error:
                Check(error, target);
                break;
        }
    }
}
