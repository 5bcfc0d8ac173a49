// The build makes Coyote call these methods (CoyoteRewriter/CoyoteShortcuts.cs). Each leads to the same choices as the method
// that it replaces.

namespace SimGraph.Coyote.Hooks;

/// <summary>Cheaper forms of the work that Coyote does at each step.</summary>
internal static class StepShortcuts
{
    private static long _lastId;

    /// <summary>Replaces <see cref="Guid.NewGuid"/>, which costs a system call for each task.</summary>
    public static Guid NextId()
    {
        long id = Interlocked.Increment(ref _lastId);
        return new Guid((int)id, (short)(id >> 32), (short)(id >> 48), 0, 0, 0, 0, 0, 0, 0, 0);
    }

    /// <summary>Finds the enabled operations once in a step. A strategy enumerates them many times.</summary>
    public static IEnumerable<T> Filter<T>(IEnumerable<T> operations, Func<T, bool> isEnabled)
    {
        var enabled = new List<T>();
        foreach (T operation in (Dictionary<ulong, T>.ValueCollection)operations)
        {
            if (isEnabled(operation))
            {
                enabled.Add(operation);
            }
        }

        SwitchSteering.Current?.Enabled = (IEnumerable<object>)enabled;
        return enabled;
    }

    /// <summary>Whether all operations of a group have ended. Removes ended ones, so that later steps do not visit them again.</summary>
    public static bool RemoveUntilOpen<T>(IEnumerable<T> members, Func<T, bool> hasEnded)
    {
        var group = (HashSet<T>)members;
        foreach (T member in group)
        {
            if (!hasEnded(member))
            {
                return false;
            }

            group.Remove(member);
        }

        return true;
    }
}
