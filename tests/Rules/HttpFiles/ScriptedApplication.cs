using System.Text;
using SimGraph.Rules.Generation;
using SimGraph.Rules.HttpFiles;

namespace SimGraph.Tests.Rules.HttpFiles;

/// <summary>An application whose answers a test computes, and whose files are in memory.</summary>
internal sealed class ScriptedApplication(Func<HttpMessage, Exchange> answer) : ISearchedApplication
{
    private readonly List<Action> _kept = [];

    public DateTimeOffset Now { get; set; } = new(2030, 1, 15, 12, 0, 0, TimeSpan.Zero);

    public Dictionary<string, byte[]> Files { get; } = [];

    public Action? Resetting { get; init; }

    /// <summary>Returns the action that restores the current state; null if no state can be kept.</summary>
    public Func<Action>? Keeping { get; init; }

    public static Exchange Answer(HttpMessage request, int status, string body, params string[] headers) =>
        new(request, status, new(headers, Encoding.UTF8.GetBytes(body)));

    public Exchange Send(HttpMessage request) => answer(request);

    public bool TryKeep()
    {
        _kept.AddRange(Keeping is null ? [] : [Keeping()]);
        return Keeping is not null;
    }

    public void Reset(int kept = 0)
    {
        _kept.RemoveRange(kept, _kept.Count - kept);
        _kept.LastOrDefault(Resetting)?.Invoke();
    }

    public string? VariableOf(string name) => name == "KEY" ? "from-process" : null;

    public byte[]? ReadFile(string path) =>
        Files.GetValueOrDefault(Path.GetRelativePath("/a/b/c/d/e", Path.Join("/a/b/c/d/e", path)).Replace('\\', '/'));
}
