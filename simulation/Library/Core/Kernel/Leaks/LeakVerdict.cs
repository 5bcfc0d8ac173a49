namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Turns the leftovers of one stop into violations, and counts those that may stay.</summary>
/// <param name="findings">What the test accepts.</param>
/// <param name="check">The name of the violations.</param>
/// <param name="messageOf">Puts leftovers into words.</param>
/// <param name="growth">Is called only if something may be a leak, because its answer is costly.</param>
internal sealed class LeakVerdict(RunFindings findings, string check, Func<IReadOnlyList<Leftover>, string> messageOf, Func<Growth> growth)
{
    private Leftover[] _unawaited = [];

    /// <summary>Fixes the text of each leak, which would change when its work continues.</summary>
    public static Leftover[] Described(Leftover[] work)
    {
        Array.ForEach(Array.FindAll(work, static one => one.IsLeak), static leak => leak.ToString());
        return work;
    }

    /// <summary>Notes the work that the stop had to await, at the moment when it returns.</summary>
    public void NoteUnawaited(IEnumerable<Leftover> work) => _unawaited = Described([.. work.Where(static one => !one.EndsByDispose)]);

    /// <param name="left">What is alive when the queued continuations have run.</param>
    /// <param name="ended">What nothing has awaited, and has ended within those continuations.</param>
    public Violation[] Conclude(Leftover[] left, IEnumerable<Leftover> ended)
    {
        Leftover[] all = [.. left, .. _unawaited.Where(one => !Array.Exists(left, stays => stays.Name == one.Name))];
        all = Array.Exists(all, static one => one is { IsLeak: true, Work: not null }) ? growth().Judge(all) : all;
        left = all[..left.Length];
        foreach (Leftover harmless in left.Where(one => !Array.Exists(left, other => other.IsLeak && other.Name == one.Name)))
        {
            findings.CountHarmless(harmless.Name, harmless.Kind switch
            {
                LeftoverKind.Dormant => "nothing can resume it",
                LeftoverKind.Undecided => "a static field keeps it; not checked whether each start adds one",
                _ => "belongs to the process",
            });
        }

        foreach (Leftover harmless in ended.Where(static one => one.Kind is LeftoverKind.OfPackage or LeftoverKind.Dormant))
        {
            findings.CountHarmless(harmless.Name, "ends just after the stop");
        }

        return
        [
            .. ViolationsOf(left, isCancelled: false),
            .. ViolationsOf(all[left.Length..], isCancelled: true),
        ];
    }

    // Each has the message of all, with its own work first.
    private Violation[] ViolationsOf(IEnumerable<Leftover> leaks, bool isCancelled)
    {
        bool IsAccepted(string name) => findings.Accepts(name) || (isCancelled && findings.Accepts(RunFindings.NameOfCancelled(name)));

        Leftover[] open = [.. leaks.Where(one => one.IsLeak && !IsAccepted(one.Name)).OrderBy(static one => one.Kind)];
        return
        [
            .. from first in open.DistinctBy(static one => one.Name)
               let message = messageOf([.. open.OrderBy(one => one.Name != first.Name)])
               select new Violation(ViolationClass.Leak, check, isCancelled ? $"{message}\n{StopPolicy.Advice}" : message)
               {
                   Detail = isCancelled ? StopPolicy.CancelledWork : null,
                   Leak = first.Name,
                   IsOfPackage = first.Kind == LeftoverKind.OfPackage,
               },
        ];
    }
}
