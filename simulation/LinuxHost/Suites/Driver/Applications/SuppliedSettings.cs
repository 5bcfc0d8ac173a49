using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Applications;

// SimGraph supplies a missing connection string when the application reads it, but cannot know then whether it is needed. For example,
// ConnectionStrings:AppConfig may switch an optional cloud service on. So if the application does not start, or never opens the supplied
// database, it is tried without that value too.
/// <summary>Finds out which of the missing connection strings must stay missing.</summary>
internal static class SuppliedSettings
{
    private const int AttemptsMax = 6;

    /// <summary>Returns the attempt that gets furthest with the fewest supplied values.</summary>
    /// <param name="attempt">Runs the application, and leaves the given keys missing.</param>
    public static (string[] Withheld, TestRunResult Result) Choose(Func<string[], TestRunResult> attempt)
    {
        List<string[]> candidates = [[]];
        (string[] Withheld, TestRunResult Result)? best = null;
        for (int index = 0; index < Math.Min(candidates.Count, AttemptsMax); index++)
        {
            string[] withheld = candidates[index];
            TestRunResult result = attempt(withheld);
            if (best is null || IsBetter(result, best.Value.Result))
            {
                best = (withheld, result);
                if (result.Http is { HasStarted: true, SuspectSettings: [] })
                {
                    break;
                }
            }

            foreach (string key in result.Http?.SuspectSettings ?? [])
            {
                string[] next = [.. withheld.Append(key).Order(StringComparer.Ordinal)];
                if (!candidates.Exists(known => known.SequenceEqual(next)))
                {
                    candidates.Add(next);
                }
            }
        }

        return best!.Value;
    }

    private static bool IsBetter(TestRunResult later, TestRunResult earlier) => (later.Http, earlier.Http) switch
    {
        ({ HasStarted: true } one, var other) => (one.Generated?.Reached.Count ?? 0) >= (other?.Generated?.Reached.Count ?? 0),

        // Of two failed starts, the one that has asked for more settings has got further, and shows what the user must repair.
        ({ } one, { HasStarted: false } other) => UnsetKeysOf(one) > UnsetKeysOf(other),
        _ => false,
    };

    private static int UnsetKeysOf(HttpReport report) => report.MissingSettings.Union(report.SuspectSettings).Count();
}
