namespace SimGraph.Soak.Nightly.Commits;

/// <summary>Which of the commits that sessions have tested contain which others. A commit that git lacks contains only itself.</summary>
/// <param name="parents">The parents of each commit, by hashes of <see cref="HashLength"/> digits.</param>
/// <param name="tested">The commits that questions are about.</param>
internal sealed class Ancestry(IReadOnlyDictionary<string, string[]> parents, IEnumerable<string> tested)
{
    private const int HashLength = 12;

    /// <summary>Windows limits the length of a command line.</summary>
    private const int TipsMax = 2_000;

    private readonly HashSet<string> _tested = [.. tested.Select(Shorten)];
    private readonly Dictionary<string, HashSet<string>> _ancestors = [];

    /// <summary>Reads the history of the current folder's repository, if there is one.</summary>
    /// <param name="tested">The commits of sessions, the newest first.</param>
    /// <param name="cancellation">Interrupts git.</param>
    public static async Task<Ancestry> LoadAsync(IReadOnlyList<string> tested, CancellationToken cancellation)
    {
        // A merged file can contain any text, which git must not take for an option.
        string[] tips =
            [.. tested.Distinct().Where(static one => one.Length >= HashLength && one.All(char.IsAsciiHexDigit)).Take(TipsMax)];
        string file = Path.GetTempFileName();
        try
        {
            if (tips.Length > 1)
            {
                await ScratchClone.GitAsync(
                    ["log", "--no-show-signature", "--format=%H %P", $"--output={file}", "--ignore-missing", .. tips, "--"], cancellation);
            }

            return new Ancestry(
                (await File.ReadAllLinesAsync(file, cancellation))
                    .Select(static line => Array.ConvertAll(line.Split(' ', StringSplitOptions.RemoveEmptyEntries), Shorten))
                    .DistinctBy(static hashes => hashes[0]).ToDictionary(static hashes => hashes[0], static hashes => hashes[1..]),
                tested);
        }
        catch (UsageException)
        {
            // There is no git, or no repository.
            return new Ancestry(new Dictionary<string, string[]>(), tested);
        }
        finally
        {
            File.Delete(file);
        }
    }

    /// <summary>Whether the second commit is the first one, or one of its ancestors.</summary>
    public bool Contains(string commit, string other) => commit == other || AncestorsOf(Shorten(commit)).Contains(Shorten(other));

    private static string Shorten(string hash) => hash[..Math.Min(hash.Length, HashLength)];

    private HashSet<string> AncestorsOf(string commit)
    {
        if (!_ancestors.TryGetValue(commit, out HashSet<string>? found))
        {
            HashSet<string> visited = [];
            var open = new Stack<string>([commit]);
            while (open.TryPop(out string? next))
            {
                Array.ForEach(visited.Add(next) ? parents.GetValueOrDefault(next, []) : [], open.Push);
            }

            _ancestors[commit] = found = [.. visited.Where(_tested.Contains)];
        }

        return found;
    }
}
