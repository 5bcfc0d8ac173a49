using System.Text;

namespace SimGraph.SystemCallCases;

internal static class WatchCases
{
    private const int Modified = 2, Created = 0x100, AllEvents = 0xFFF, OnlyOfFolder = 0x100_0000, OnlyNew = 0x1000_0000, Once = 1 << 31;

    public static void FoldersReportTheirEntries()
    {
        long watcher = Must("inotify_init1", NonBlocking), watch = Must("inotify_add_watch", watcher, ".", AllEvents);
        Show((Poll(watcher), Read(watcher)));
        long file = Create("file", "abc");
        Show((Read(file), Write(file, "d"), Write(file, "e"), Call("fchmod", file, FolderMode), Call("close", file)));
        Show((Poll(watcher), Read(watcher, 8), Number(count => Call("ioctl", watcher, UnreadBytes, count))));
        Show(Events(watcher));
        Show(Call("inotify_add_watch", watcher, "missing", AllEvents));
        Show(Call("inotify_add_watch", watcher, "file", AllEvents | OnlyOfFolder));
        Show(Call("inotify_add_watch", watcher, ".", AllEvents | OnlyNew));
        Show(Call("inotify_add_watch", watcher, ".", 0));
        Show(Call("inotify_add_watch", Pipe().Reader, ".", AllEvents));
        Show((Call("rename", "file", "other"), Call("unlink", "other"), Call("mkdir", "folder", FolderMode), Events(watcher)));
        Show((Call("inotify_rm_watch", watcher, watch), Call("inotify_rm_watch", watcher, watch), Events(watcher)));
    }

    public static void WatchesFollowTheirFiles()
    {
        long watcher = Must("inotify_init");
        Must("mkdir", "folder", FolderMode);
        Must("close", Create("folder/file", "abc"));
        Must("inotify_add_watch", watcher, "folder/file", AllEvents);
        Must("rename", "folder", "moved");
        Show((Call("truncate", "moved/file", 1), Call("rename", "moved/file", "file"), Call("unlink", "file"), Events(watcher)));
        Must("inotify_add_watch", watcher, "moved", Created | Modified | Once);
        long child = Fork(static () => Create("moved/new", "abc"));
        WaitFor(watcher);
        Show((StatusOf(child), Events(watcher)));
    }

    private static string Events(long watcher)
    {
        byte[] bytes = new byte[1024];
        List<string> events = [];
        for (int at = 0, count = (int)Must("read", watcher, bytes, bytes.Length); at < count; at += 16 + bytes[at + 12])
        {
            string name = Encoding.UTF8.GetString(bytes, at + 16, bytes[at + 12]).TrimEnd('\0');
            events.Add($"{bytes[at]}:{BitConverter.ToInt32(bytes, at + 4):x}:{BitConverter.ToInt32(bytes, at + 8) != 0}:{name}");
        }

        return string.Join(' ', events);
    }
}
