using SimGraph.Hosting.Model.Cache;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>A damaged entry is never used, and old entries are removed unless they are in use.</summary>
public sealed class CacheTests : IDisposable
{
    private const int EntryBytes = 10_000;

    private static readonly Dictionary<string, Action<string>> FileDamages = new()
    {
        ["deleted"] = File.Delete,
        ["emptied"] = static file => File.WriteAllBytes(file, []),
        ["cut"] = static file => File.WriteAllBytes(file, File.ReadAllBytes(file)[..^5]),
        ["zeroed"] = static file => File.WriteAllBytes(file, new byte[new FileInfo(file).Length]),
        ["changed"] = static file => File.WriteAllBytes(file, [7, .. File.ReadAllBytes(file)[1..]]),
    };

    private readonly TemporaryFolder _cache = new();
    private readonly byte[] _content = [.. Enumerable.Repeat((byte)1, EntryBytes)];
    private int _fills;

    public static TheoryData<string> Damages => [.. FileDamages.Keys];

    [Fact]
    [LinuxOnly("other systems need a permission to create links")]
    public void A_link_that_cannot_be_created_or_that_a_copy_has_replaced_is_not_used()
    {
        string In(string name) => Path.Join(_cache.Path, name);
        Directory.CreateDirectory(In("code"));
        Directory.CreateDirectory(In("folder"));
        File.WriteAllText(In("file"), "code");
        Directory.CreateSymbolicLink(In("moved"), In("former/code"));

        string[] links = ["new", "new", "folder", "file", "file/below", "moved"];
        Assert.Equal([true, true, false, false, false, false], links.Select(link => CacheFiles.EnsureLink(In(link), "code")));
    }

    [Theory]
    [MemberData(nameof(Damages))]
    public void A_damaged_file_counts_as_missing(string damage)
    {
        var files = new ContentCache(_cache.Path, long.MaxValue);
        files.Add("key", _content);
        FileDamages[damage](Path.Join(_cache.Path, "key"));
        Assert.Null(files.Open("key"));

        files.Add("key", _content);
        Assert.True(files.TryCopy("key", Path.Join(_cache.Path, "copy")));
        Assert.Equal(_content, File.ReadAllBytes(Path.Join(_cache.Path, "copy")));
    }

    [Theory]
    [MemberData(nameof(Damages))]
    public void A_folder_with_a_damaged_file_or_manifest_is_made_again(string damage)
    {
        Assert.True(IsMadeAgainAfter(folder => FileDamages[damage](Path.Join(folder, "data", "file"))));
        Assert.True(IsMadeAgainAfter(folder => FileDamages[damage](FolderManifest.PathIn(folder))));
    }

    [Fact]
    public void A_folder_keeps_its_names_but_not_its_times()
    {
        Assert.True(IsMadeAgainAfter(static folder => Directory.Delete(Path.Join(folder, "data", "empty"))));
        Assert.True(IsMadeAgainAfter(static folder => File.WriteAllText(Path.Join(folder, "data", "stray"), "")));
        Assert.False(IsMadeAgainAfter(static folder => File.SetLastWriteTimeUtc(Path.Join(folder, "data", "file"), new(2020, 1, 1))));
        Assert.False(IsMadeAgainAfter(static folder => Directory.CreateDirectory(Path.Join(folder, "links"))));
    }

    [Fact]
    public void The_first_of_two_overlapping_creations_to_finish_wins()
    {
        CachedFolder.Ensure(Entry(0), long.MaxValue, _ => CachedFolder.Ensure(Entry(0), long.MaxValue, Fill));
        Assert.True(Directory.Exists(Path.Join(Assert.Single(Directory.GetDirectories(_cache.Path)), "data")));
    }

    [Fact]
    public void Old_folders_are_removed_unless_they_are_in_use_or_not_entries()
    {
        string other = Path.Join(_cache.Path, "other");
        string[] oldestFirst = [other, CacheFiles.Temporary(other), Entry(0), Entry(1), Entry(2)];
        CachedFolder.Ensure(Entry(0), long.MaxValue, Fill);
        foreach (string unused in oldestFirst.Except([Entry(0)]))
        {
            Fill(unused);
            FolderManifest.Write(unused);
        }

        foreach ((int day, string folder) in oldestFirst.Index())
        {
            Directory.SetLastWriteTimeUtc(folder, DateTime.UnixEpoch.AddDays(day));
        }

        string growing = Directory.CreateDirectory(CacheFiles.Temporary(other)).FullName;
        CachedFolder.Ensure(Entry(3), 3 * EntryBytes, Fill);
        Assert.Equal([growing, Entry(0), Entry(2), Entry(3), other], Directory.GetDirectories(_cache.Path).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Old_files_are_removed_unless_they_are_open()
    {
        var files = new ContentCache(_cache.Path, 2 * EntryBytes);
        files.Add("open", _content);
        using FileStream open = files.Open("open")!;
        File.SetLastWriteTimeUtc(open.Name, DateTime.UnixEpoch);
        files.Add("old", _content);
        File.SetLastWriteTimeUtc(Path.Join(_cache.Path, "old"), DateTime.UnixEpoch);
        files.Add("new", _content);
        Assert.Equal(["new", "open"], Directory.GetFiles(_cache.Path).Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }

    public void Dispose() => _cache.Dispose();

    private string Entry(int number) => Path.Join(_cache.Path, $"{number:x16}");

    private bool IsMadeAgainAfter(Action<string> change)
    {
        string folder = Entry(_fills);
        CachedFolder.Ensure(folder, long.MaxValue, Fill);
        int before = _fills;
        change(folder);
        CachedFolder.Ensure(folder, long.MaxValue, Fill);
        Assert.Equal(_content, File.ReadAllBytes(Path.Join(folder, "data", "file")));
        return _fills > before;
    }

    private void Fill(string folder)
    {
        _fills++;
        Directory.CreateDirectory(Path.Join(folder, "data", "empty"));
        File.WriteAllBytes(Path.Join(folder, "data", "file"), _content);

        // Otherwise a change within the same tick of the file system's clock would keep the time.
        File.SetLastWriteTimeUtc(Path.Join(folder, "data", "file"), DateTime.UnixEpoch);
    }
}
