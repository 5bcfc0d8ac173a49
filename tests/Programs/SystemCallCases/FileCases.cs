namespace SimGraph.SystemCallCases;

internal static class FileCases
{
    public static void OpenFlags()
    {
        Create("file", "content");
        Show(Call("open", "missing", ReadOnly));
        Show(Call("open", "", ReadOnly));
        Show(Call("open", "missing/file", Creating, PlainMode));
        Show(Call("open", "file/file", Creating, PlainMode));
        Show(Call("open", "file/", ReadOnly));
        Show(Call("open", "file", Creating | Exclusive, PlainMode));
        Show(Call("open", "file", OnlyFolder));
        Show(Call("open", ".", WriteOnly));
        Show(Call("open", new string('n', 256), Creating, PlainMode));
        Show(Call("openat", NeverOpened, "file", ReadOnly));
        Show(Write(Must("open", "file", ReadOnly), "x"));
        Show(Read(Must("open", "file", WriteOnly)));
        Show(Read(Must("open", ".", ReadOnly)));
        Show(Read(Must("openat", Must("open", ".", OnlyFolder), "file", ReadOnly)));
        Show(Read(Must("open", "file", ReadWrite | Truncating)));
    }

    public static void Positions()
    {
        long file = Create("file", "abcdef");
        Show(Read(file, 2));
        Show(Call("lseek", file, 1, FromPosition));
        Show(Call("lseek", file, -7, FromEnd));
        Show(Call("lseek", file, 0, 9));
        Show(Call("lseek", file, 2, FromEnd));
        Show(Read(file));
        Show(Write(file, "g"));
        Show(Text(buffer => Call("pread64", file, buffer, 64, 4)));
        Show(Text(buffer => Call("pread64", file, buffer, 64, -1)));
        long appender = Must("open", "file", WriteOnly | Appending);
        Show(Write(appender, "h"));
        Show(Call("pwrite64", appender, "i", 1, 0));
        Show(Call("lseek", appender, 0, FromPosition));
        Show(Read(file));
    }

    public static void Vectors()
    {
        long file = Create("file");
        long[] parts = [AddressOf("ab"), 2, 0, 0, AddressOf("cde"), 3];
        Show(Call("writev", file, parts, 3));
        Show(Call("pwritev", file, parts, 3, 4));
        Show(Call("writev", file, parts, 0));
        Show(Call("writev", file, parts, 2000));
        Show(Text(buffer => Call("readv", file, Longs(AddressOf(buffer), 1, AddressOf(buffer) + 1, 9), 2)));
        Show(Text(buffer => Call("preadv", file, Longs(AddressOf(buffer), 3, AddressOf(buffer) + 3, 9), 2, 0)));
    }

    public static void Sizes()
    {
        long file = Create("file", "abcdef");
        Show(Call("ftruncate", file, 2));
        Show(Call("truncate", "file", 4));
        Show(Read(file));
        Show(Call("ftruncate", file, -1));
        Show(Call("ftruncate", Must("open", "file", ReadOnly), 0));
        Show(Call("truncate", ".", 0));
        Show(Call("fallocate", file, 0, 0, 9));
        Show(Call("fallocate", file, 0, 0, 0));
        Show(Describe("fstat", file));
        Show(Call("fsync", file));
        Show(Call("fdatasync", file));
        Show(Call("fsync", Must("open", ".", ReadOnly)));
        Show(Call("fsync", Pipe().Writer));
    }

    public static void ModesAndTimes()
    {
        Show(Call("umask", 0x3F));
        long file = Create("file", "abc");
        Must("mkdir", "folder", FolderMode);
        Show(Describe("stat", "file"));
        Show(Describe("stat", "folder"));
        Show(Call("access", "file", 6));
        Show(Call("access", "file", 1));
        Show(Call("fchmod", file, FolderMode));
        Show(Describe("fstat", file));
        Show(Call("utimensat", WorkingFolder, "file", Longs(1000, 0, 2000, 0), 0));
        long[] status = new long[18], other = new long[18];
        Must("stat", "file", status);
        Show(status[11]);
        Must("fstat", file, other);
        Show(status[1] == other[1]);
        Must("fstat", Create("other"), other);
        Show(status[1] == other[1]);
        Show(Describe("fstat", Pipe().Reader));
        Show(Describe("fstat", SocketPair().Left));
        Show(Describe("stat", "/dev/null"));
    }

    public static void OpenFilesOutliveTheirNames()
    {
        long first = Create("first", "one"), second = Create("second", "two");
        Show(Call("rename", "first", "second"));
        Show(Read(second));
        Show(Call("unlink", "second"));
        Show(Call("pwrite64", first, "!", 1, 3));
        Show(Call("fsync", first));
        Show(Read(first));
        Show(Describe("stat", "second"));
    }

    public static void FilesOfTheRealSystem()
    {
        long file = Must("open", "/bin/sh", ReadOnly), copy = Must("dup", file);
        Show(Call("lseek", file, 1, FromStart));
        Show(Read(copy, 1) + Read(file, 1));
        Show(Text(buffer => Call("readv", file, Longs(AddressOf(buffer), 1), 1)));
        Show(Describe("fstat", file) == Describe("stat", "/bin/sh"));
        Show((Poll(file), Write(file, "x"), Call("fcntl", file, GetFlags) & 3));
        Show(Call("dup2", file, 0));
        Show(Call("lseek", 0, 0, FromPosition));
        Show(Call("lseek", file, 1, FromStart));
        Show(Read(0, 3));
    }

    public static void HardLinks()
    {
        long file = Create("first", "abc");
        long[] status = new long[18];
        Show(Call("link", "first", "second"));
        Show(Call("link", "first", "second"));
        Show(Call("link", "missing", "third"));
        Write(file, "A");
        Show((Call("stat", "second", status), status[2]));
        Show(Call("unlink", "first"));
        Show(Read(Must("open", "second", ReadOnly)));
        Show(Call("unlink", "second"));
        Show((Call("fstat", file, status), status[2]));
    }

    public static void Devices()
    {
        Show(Read(Must("open", "/dev/null", ReadOnly)));
        Show(Write(Must("open", "/dev/null", WriteOnly | Creating | Truncating, PlainMode), "abc"));
        Show(Read(Must("open", "/dev/zero", ReadOnly), 3));
        Show(Call("read", Must("open", "/dev/urandom", ReadOnly), new byte[16], 16));
        Show(Call("getrandom", new byte[16], 16, 0));
    }

    public static void BadAddresses()
    {
        long file = Create("file", "abc");
        Show(Call("open", 8, ReadOnly));
        Show(Call("stat", "file", 8));
        Show(Call("pread64", file, 8, 3, 0));
        Show(Call("write", file, 8, 3));
        Show(Call("pipe2", 8, 0));
        Show(Call("clock_gettime", Monotonic, 8));
        Show(Call("nanosleep", 8, 0));
        Show(Read(file));
    }

    /// <summary>The type and mode in octal, and the size of a regular file or a link.</summary>
    internal static string Describe(string call, Argument subject)
    {
        long[] status = new long[18];
        long result = Call(call, subject, status);
        int mode = (int)status[3];
        return result < 0 ? $"{result}" : Convert.ToString(mode, 8) + (mode >> 12 is 8 or 10 ? $", {status[6]} bytes" : "");
    }
}
