using System.Text;
using static SimGraph.SystemCallCases.FileCases;

namespace SimGraph.SystemCallCases;

internal static class FolderCases
{
    private const int NoReplace = 1, RemoveFolder = 0x200;

    public static void CreateAndRemove()
    {
        Show(Call("mkdir", "folder", FolderMode));
        Create("folder/file");
        Show(Call("mkdir", "folder", FolderMode));
        Show(Call("mkdir", "folder/file", FolderMode));
        Show(Call("mkdir", "missing/folder", FolderMode));
        Show(Call("rmdir", "folder"));
        Show(Call("rmdir", "folder/file"));
        Show(Call("rmdir", "missing"));
        Show(Call("unlink", "folder"));
        Show(Call("unlink", "missing"));
        Show(Call("unlinkat", Must("open", "folder", OnlyFolder), "file", 0));
        Show(Call("unlinkat", WorkingFolder, "folder/", RemoveFolder));
        Show(List("."));
    }

    public static void Rename()
    {
        Must("mkdir", "empty", FolderMode);
        Must("mkdir", "full", FolderMode);
        long inner = Create("full/inner", "abc");
        Create("file");
        Show(Call("rename", "missing", "file"));
        Show(Call("rename", "file", "file"));
        Show(Call("rename", "file", "empty"));
        Show(Call("rename", "empty", "file"));
        Show(Call("rename", "empty", "full"));
        Show(Call("rename", "full", "full/below"));
        Show(Call("renameat2", WorkingFolder, "file", WorkingFolder, "full/inner", NoReplace));
        Show(Call("rename", "full", "empty"));
        Show(Write(inner, "A"));
        Show(Read(Must("open", "empty/inner", ReadOnly)));
        Show(List("."));
    }

    public static void SymbolicLinks()
    {
        Create("file", "abc");
        Show(Call("symlink", "file", "link"));
        Show(Call("symlink", "other", "link"));
        Show(Call("symlink", "loop", "loop"));
        Show(Call("symlink", "missing", "dangling"));
        Show(Text(buffer => Call("readlink", "link", buffer, 3)));
        Show(Text(buffer => Call("readlink", "file", buffer, 64)));
        Show(Describe("stat", "link"));
        Show(Describe("lstat", "link"));
        Show(Describe("stat", "dangling"));
        Show(Call("open", "loop", ReadOnly));
        Show(Call("open", "link", NoFollow));
        Show(Call("unlink", "link"));
        Show(List("."));
    }

    public static void WorkingFolders()
    {
        Must("mkdir", "inner", FolderMode);
        long outer = Must("open", ".", OnlyFolder), file = Create("file", "abc");
        Show(Call("chdir", "file"));
        Show(Call("chdir", "missing"));
        Show(Call("fchdir", file));
        Show(Call("chdir", "inner"));
        Show(Text(buffer => Call("getcwd", buffer, 256)).EndsWith("/inner.'", StringComparison.Ordinal));
        Show(Call("getcwd", new byte[2], 2));
        Show(Describe("stat", "..//./file"));
        Show(Call("fchdir", outer));
        Show(List("."));
        Show(Call("getdents64", file, new byte[256], 256));
        Show(Call("getdents64", outer, new byte[8], 8));
    }

    public static void RemovedWhileOpen()
    {
        Must("mkdir", "folder", FolderMode);
        long removed = Must("open", "folder", OnlyFolder);
        Must("rmdir", "folder");
        Must("mkdir", "folder", FolderMode);
        long replaced = Must("open", "folder", OnlyFolder);
        Must("mkdir", "other", FolderMode);
        Create("other/file");
        Must("rename", "other", "folder");
        foreach (long folder in Longs(removed, replaced))
        {
            Show(Call("openat", folder, "file", ReadOnly));
            Show(Call("openat", folder, "new", WriteOnly | Creating, PlainMode));
            Show(Call("mkdirat", folder, "new", FolderMode));
            Show(Call("renameat", WorkingFolder, "folder/file", folder, "new"));
            Show(Call("unlinkat", folder, "file", 0));
            Show(Call("getdents64", folder, new byte[256], 256));
            Show(Call("fstat", folder, new byte[256]));
            Show(Call("fsync", folder));
        }

        Show(List("."));
        Show(List("folder"));
    }

    public static void RemovedWorkingFolder()
    {
        Must("mkdir", "folder", FolderMode);
        Must("chdir", "folder");
        Show(Call("rmdir", "../folder"));
        Show(Call("mkdir", "../folder", FolderMode));
        Show(Call("getcwd", new byte[256], 256));
        Show(Call("open", "new", WriteOnly | Creating, PlainMode));
        Show(Call("access", ".", 0));
        Show(Call("chdir", ".."));
        Show(List("."));
    }

    public static void DescriptorsOfPaths()
    {
        const int PathOnly = 0x200000, PrivateMapping = 2;
        Create("file", "abc");
        long folder = Must("open", ".", PathOnly), file = Must("openat", folder, "file", PathOnly | ReadWrite);
        foreach (string call in "read write lseek getdents64 ioctl flock fsync fdatasync syncfs ftruncate fadvise64 fchmod".Split(' '))
        {
            Print($"{call} = {Call(call, file, 1)} {Call(call, folder, 1)}");
        }

        Show(Call("mmap", 0, 1, Readable, PrivateMapping, file, 0));
        Show(Call("utimensat", file, 0, 0, 0));
        Show(Call("fcntl", file, SetFlags, NonBlocking));
        Show(Call("fcntl", file, GetFlags));
        Show(Describe("fstat", Must("dup", file)));
        Show(Call("fchdir", folder));
    }

    /// <summary>The sorted names with their types. The buffer is so small that the listing takes several calls.</summary>
    private static string List(string path)
    {
        long folder = Must("open", path, OnlyFolder);
        var names = new List<string>();
        byte[] buffer = new byte[64];
        for (long count; (count = Must("getdents64", folder, buffer, buffer.Length)) > 0;)
        {
            for (int at = 0; at < count; at += buffer[at + 16])
            {
                names.Add($"{Encoding.UTF8.GetString(buffer, at + 19, buffer.AsSpan(at + 19).IndexOf((byte)0))}:{buffer[at + 18]}");
            }
        }

        return string.Join(' ', names.Order(StringComparer.Ordinal));
    }
}
