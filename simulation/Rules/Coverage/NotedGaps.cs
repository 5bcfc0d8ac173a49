namespace SimGraph.Rules.Coverage;

/// <summary>
/// The gaps that the code of a guest notes during a run. Any thread may call it, also that of a hosted program, so it takes no lock. The
/// state is static, because patched code passes no context, and a guest executes one run at a time.
/// </summary>
internal static class NotedGaps
{
    internal const int GapsMax = 100;

    private static CoverageGap[]? s_ofRun;
    private static CoverageGap[]? s_lasting;

    /// <summary>Notes a gap of the current run. Equal gaps count once, so the text should not name a count or a time.</summary>
    public static void Add(CoverageGap gap) => Append(ref s_ofRun, gap);

    /// <summary>Notes a gap of this run and all later runs of the guest, such as that of an assembly, which is loaded once.</summary>
    public static void AddLasting(CoverageGap gap) => Append(ref s_lasting, gap);

    /// <summary>Returns the gaps of the run that has ended.</summary>
    public static CoverageGap[] EndRun() => [.. Volatile.Read(ref s_lasting) ?? [], .. Interlocked.Exchange(ref s_ofRun, null) ?? []];

    private static void Append(ref CoverageGap[]? gaps, CoverageGap gap)
    {
        while (true)
        {
            CoverageGap[]? before = Volatile.Read(ref gaps);
            if (before?.Length >= GapsMax)
            {
                gap = new CoverageGap(GapKind.NotTried, "A run has more gaps than are listed.", "Remove the causes of the others.");
            }

            foreach (CoverageGap known in before ?? [])
            {
                if (known == gap)
                {
                    return;
                }
            }

            if (Interlocked.CompareExchange(ref gaps, [.. before ?? [], gap], before) == before)
            {
                return;
            }
        }
    }
}
