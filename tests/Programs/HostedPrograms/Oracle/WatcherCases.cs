using System.Collections.Concurrent;

namespace SimGraph.HostedPrograms.Oracle;

internal static class WatcherCases
{
    public static void ChangesAreReported(string folder)
    {
        string watched = Directory.CreateDirectory(Path.Join(folder, "watched", "inner")).Parent!.FullName;
        using var events = new BlockingCollection<string>();
        using var watcher = new FileSystemWatcher(watched) { IncludeSubdirectories = true };
        watcher.Created += Add;
        watcher.Changed += Add;
        watcher.Deleted += Add;
        watcher.Renamed += (_, change) => events.Add($"Renamed {change.OldName} to {change.Name}");
        watcher.EnableRaisingEvents = true;

        using var file = new FileStream($"{watched}/a", FileMode.CreateNew, FileAccess.Write, FileShare.Delete, bufferSize: 0);
        Console.WriteLine(events.Take());
        Show(() => File.Move($"{watched}/a", $"{watched}/inner/b"));
        Show(() => file.WriteByte(1));
        Show(() => File.Move($"{watched}/inner/b", $"{folder}/outside"));
        Show(() => File.Move($"{folder}/outside", $"{watched}/c"));
        Show(() => File.Delete($"{watched}/c"));
        Show(() => Directory.CreateDirectory($"{watched}/new"));

        void Add(object sender, FileSystemEventArgs change) => events.Add($"{change.ChangeType} {change.Name}");

        void Show(Action change)
        {
            change();
            Console.WriteLine(events.Take());
        }
    }
}
