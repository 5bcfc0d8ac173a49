using System.Collections;
using System.Reflection;
using Microsoft.Coyote.Runtime;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>
/// Coyote's operations (threads and continuations) in the current schedule. It uses reflection, because no public API says whether they
/// are all blocked. Its members contain no scheduling point.
/// </summary>
internal sealed class OperationTable
{
    private const BindingFlags Members = BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;
    private static readonly Type Runtime = FindType("CoyoteRuntime");
    private static readonly FieldInfo Map = FindField(Runtime, "OperationMap");
    private static readonly FieldInfo Scheduled = FindField(Runtime, "ScheduledOperation");
    private static readonly FieldInfo Status = FindField(FindType("ControlledOperation"), "Status");
    private static readonly object Enabled = Enum.Parse(Status.FieldType, "Enabled");
    private static readonly object Completed = Enum.Parse(Status.FieldType, "Completed");

    private readonly object _runtime = Runtime.GetProperty("Current", Members)?.GetValue(null)
        ?? throw new MissingMemberException(Runtime.Name, "Current");

    internal object Running => Scheduled.GetValue(_runtime)!;

    private IDictionary Operations => (IDictionary)Map.GetValue(_runtime)!;

    internal bool AreBlockedExcept(object waiter)
    {
        foreach (object operation in Operations.Values)
        {
            if (operation != waiter && Enabled.Equals(Status.GetValue(operation)))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Coyote scans its table at every step and never removes from it, so a schedule would take quadratic time.</summary>
    internal void RemoveCompleted()
    {
        IDictionary operations = Operations;
        foreach (DictionaryEntry entry in operations)
        {
            if (Completed.Equals(Status.GetValue(entry.Value)))
            {
                operations.Remove(entry.Key);
            }
        }
    }

    private static Type FindType(string name) =>
        typeof(Operation).Assembly.GetType($"Microsoft.Coyote.Runtime.{name}", throwOnError: true)!;

    private static FieldInfo FindField(Type type, string name) =>
        type.GetField(name, Members) ?? throw new MissingFieldException(type.Name, name);
}
