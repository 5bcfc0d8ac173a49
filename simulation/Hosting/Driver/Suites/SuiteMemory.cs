using System.Text.Json;
using SimGraph.Hosting.Model.Cache;

namespace SimGraph.Hosting.Driver.Suites;

/// <summary>Keeps the cost and the yield of tests between commands. A missing or damaged entry is an empty one.</summary>
internal sealed class SuiteMemory(string folder)
{
    private const long BytesMax = 32 << 20;

    private readonly ContentCache _cache = new(folder, BytesMax);

    public static SuiteMemory OfUser() => new(Path.Join(CacheFiles.FolderOfUser(), "tests"));

    /// <summary>The number of campaigns that have reached a test.</summary>
    public static long CampaignsOf(Dictionary<string, TestMemory> tests) => tests.Values.Max(static test => (long?)test.Campaign) ?? 0;

    /// <summary>Returns the tests of an assembly by their names.</summary>
    public Dictionary<string, TestMemory> Read(string assembly)
    {
        using FileStream? file = _cache.Open(KeyOf(assembly));
        if (file is null)
        {
            return [];
        }

        byte[] content = new byte[file.Length - ContentCache.ChecksumBytes];
        file.ReadExactly(content);
        return JsonSerializer.Deserialize<Dictionary<string, TestMemory>>(content)!;
    }

    public void Write(string assembly, Dictionary<string, TestMemory> tests) =>
        _cache.Add(KeyOf(assembly), JsonSerializer.SerializeToUtf8Bytes(tests));

    private static string KeyOf(string assembly) => ContentCache.KeyOf([], "version 1", Path.GetFullPath(assembly));
}
