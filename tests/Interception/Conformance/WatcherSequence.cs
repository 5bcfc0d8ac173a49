// Linux merges equal events, and .NET reports a rename as two events if it reads the first half alone. So only the set of the events of
// each call counts, with a rename as its two halves. They have all arrived when the event of a later marker has.

using System.Collections.Concurrent;
using System.Runtime.Versioning;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Changes inside and outside a watched folder, with random filters.</summary>
[SupportedOSPlatform("linux")]
internal sealed class WatcherSequence : TreeSequence
{
    protected override void Execute()
    {
        Directory.CreateDirectory(Full("in/d"));
        Array.ForEach(["in/a", "in/d/a", "a"], name => File.WriteAllText(Full(name), "first"));
        NotifyFilters filter = Enumerable.Range(0, 3).Aggregate(default(NotifyFilters), (all, _) => all | Pick(
            NotifyFilters.FileName, NotifyFilters.FileName, NotifyFilters.DirectoryName, NotifyFilters.LastWrite, NotifyFilters.Size,
            NotifyFilters.Attributes, NotifyFilters.CreationTime, NotifyFilters.LastAccess));

        // It is not disposed, because the last events of a real watcher may come after its end.
        var events = new BlockingCollection<string>();
        using var watcher = new FileSystemWatcher(Full("in")) { NotifyFilter = filter, IncludeSubdirectories = Pick(true, false) };
        FileSystemEventHandler add = (_, change) => events.Add($"{change.ChangeType} {change.Name}");
        watcher.Created += add;
        watcher.Changed += add;
        watcher.Deleted += add;
        watcher.Renamed += (_, change) => Array.ForEach([$"Deleted {change.OldName}", $"Created {change.Name}"], events.Add);
        Ask("Watch", $"{filter} {watcher.IncludeSubdirectories}", () => watcher.EnableRaisingEvents = true);
        for (int step = 0; step < 10; step++)
        {
            Change();
            string marker = $"~{step}~";
            Directory.CreateDirectory(Full($"in/{marker}d"));
            File.WriteAllText(Full($"in/{marker}f"), marker);
            File.SetLastWriteTimeUtc(Full($"in/{marker}f"), Past);
            Ask($"events of {LastCall}", string.Empty, () => Sorted(events.GetConsumingEnumerable()
                .TakeWhile(one => !one.Contains(marker, StringComparison.Ordinal)).Where(IsCompared).Distinct()));
        }
    }

    // A real watcher lists the folders that it finds, at any time, and reports those reads too.
    private static bool IsCompared(string change) =>
        !change.Contains('~', StringComparison.Ordinal)
        && !(change.StartsWith("Changed", StringComparison.Ordinal) && change[^1] is 'd' or 'e');

    private void Change()
    {
        string AnyFile() => Pick("in/a", "in/a", "in/b", "in/d/a", "in/e/a", "a");
        (string a, string b, string d, string e) = (AnyFile(), AnyFile(), Pick("in/d", "in/e"), Pick("in/d", "in/e", "in/d/e"));
        Pick<Action>(
            () => Try("WriteAllText", a, () => File.WriteAllText(Full(a), "text")),
            () => Try("Create", a, () => File.Create(Full(a)).Dispose()),
            () => Try("AppendAllText", a, () => File.AppendAllText(Full(a), "text")),
            () => Try("ReadAllText", a, () => File.ReadAllText(Full(a))),
            () => Try("Delete", a, () => File.Delete(Full(a))),
            () => Try("Move", $"{a} {b}", () => File.Move(Full(a), Full(b), overwrite: true)),
            () => Try("Copy", $"{a} {b}", () => File.Copy(Full(a), Full(b), overwrite: true)),
            () => Try("SetLastWriteTime", a, () => File.SetLastWriteTimeUtc(Full(a), Past)),
            () => Try("SetUnixFileMode", a, () => File.SetUnixFileMode(Full(a), UnixFileMode.UserRead | UnixFileMode.UserWrite)),
            () => Try("CreateDirectory", d, () => Directory.CreateDirectory(Full(d)).Name),
            () => Try("Directory.Delete", d, () => Directory.Delete(Full(d), recursive: true)),
            () => Try("Directory.Move", $"{d} {e}", () => Directory.Move(Full(d), Full(e))))();
    }
}
