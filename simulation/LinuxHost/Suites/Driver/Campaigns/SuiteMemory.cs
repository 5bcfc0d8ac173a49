using System.Text.Json;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>Keeps what is known about tests and routes between commands. A missing or damaged entry is an empty one.</summary>
internal sealed class SuiteMemory(string folder)
{
    private const long BytesMax = 32 << 20;
    private const string TestsFormat = "version 1";
    private const string RoutesFormat = "routes 1";

    private readonly ContentCache _cache = new(folder, BytesMax);

    public static SuiteMemory OfUser() => new(Path.Join(CacheFiles.FolderOfUser(), "tests"));

    /// <summary>The number of campaigns that have reached a test.</summary>
    public static long CampaignsOf(Dictionary<string, TestMemory> tests) => tests.Values.Max(static test => (long?)test.Campaign) ?? 0;

    /// <summary>Returns the tests of an assembly by their names.</summary>
    public Dictionary<string, TestMemory> Read(string assembly) => Read<string, TestMemory>(KeyOf(TestsFormat, assembly));

    public RouteHistory ReadRoutes(string assembly) => new(Read<Route, RouteMemory>(KeyOf(RoutesFormat, assembly)));

    public void Write(string assembly, Dictionary<string, TestMemory> tests) =>
        _cache.Add(KeyOf(TestsFormat, assembly), JsonSerializer.SerializeToUtf8Bytes(tests));

    public void Write(string assembly, RouteHistory history) =>
        _cache.Add(KeyOf(RoutesFormat, assembly), JsonSerializer.SerializeToUtf8Bytes(history.Routes));

    private static string KeyOf(string format, string assembly) => ContentCache.KeyOf([], format, Path.GetFullPath(assembly));

    private Dictionary<TKey, TValue> Read<TKey, TValue>(string key)
        where TKey : notnull
    {
        using FileStream? file = _cache.Open(key);
        if (file is null)
        {
            return [];
        }

        byte[] content = new byte[file.Length - ContentCache.ChecksumBytes];
        file.ReadExactly(content);
        return JsonSerializer.Deserialize<Dictionary<TKey, TValue>>(content)!;
    }
}
