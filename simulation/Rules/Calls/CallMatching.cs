using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Calls;

/// <summary>Compares the names of calls. In results and recordings, a name has no secrets, as in <c>POST /bot/***/send</c>.</summary>
internal static class CallMatching
{
    public static bool AreSame(string one, string other) => one == other || StandsFor(one, other) || StandsFor(other, one);

    private static bool StandsFor(ReadOnlySpan<char> masked, ReadOnlySpan<char> name)
    {
        const StringComparison Ordinal = StringComparison.Ordinal;
        if (masked.IndexOf(Secrets.Mask, Ordinal) is not (>= 0 and var first) || !name.StartsWith(masked[..first], Ordinal))
        {
            return false;
        }

        name = name[first..];
        masked = masked[(first + Secrets.Mask.Length)..];
        return masked.IndexOf(Secrets.Mask, Ordinal) is >= 0 and var next
            ? name.IndexOf(masked[..next], Ordinal) is >= 0 and var found && StandsFor(masked, name[found..])
            : name.EndsWith(masked, Ordinal);
    }
}
