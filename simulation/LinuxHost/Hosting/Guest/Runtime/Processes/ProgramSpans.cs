// Only fields are read: a property or ToString could run code of the program, or create an id, and so change the run.
//
// An activity without a listener has only its name. A program that brings a newer System.Diagnostics.DiagnosticSource than the framework
// has no spans.

using System.Globalization;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Records the activities of a program as spans, while the trace has a listener.</summary>
internal static class ProgramSpans
{
    private const int TagsMax = 6;
    private const int ValueLengthMax = 120;

    /// <summary>Records an activity that has ended, as <c>name, error: reason (tag=value)</c>.</summary>
    public static object? OnStop(HostedProcess? process, object activity)
    {
        if (process is { Machine: { World.Trace.IsRecording: true } machine })
        {
            (TimeSpan duration, string text) = Describe(activity);
            long now = machine.World.Now.Ticks;
            machine.World.Trace.Annotate(TraceKind.Span, machine, now - Math.Clamp(duration.Ticks, 0, now), text);
        }

        return null;
    }

    /// <summary>Records the name of an activity that no listener wants, unless its source belongs to the framework.</summary>
    public static object? OnSkip(HostedProcess? process, object source, string? name)
    {
        if (process is { Machine: { World.Trace.IsRecording: true } machine } && !IsOfFramework(source))
        {
            World world = machine.World;
            world.Trace.Annotate(TraceKind.Span, machine, world.Now.Ticks, name);
        }

        return null;
    }

    private static bool IsOfFramework(object source) => Caller.Unsimulated(() =>
        Members.Read(source, "<Name>k__BackingField") is string name
        && (StackText.IsFramework(name) || name.StartsWith("Experimental.", StringComparison.Ordinal)));

    private static (TimeSpan Duration, string Text) Describe(object activity) => Caller.Unsimulated(() =>
    {
        const int Error = 2;
        object? name = Members.Read(activity, "_displayName") ?? Members.Read(activity, "<OperationName>k__BackingField");
        string status = Convert.ToInt32(Members.Read(activity, "_statusCode"), CultureInfo.InvariantCulture) != Error ? string.Empty
            : Members.Read(activity, "_statusDescription") is string reason ? $", error: {Cut(reason)}" : ", error";
        string tags = string.Join(", ", TagsOf(activity).Take(TagsMax));
        return (
            Members.Read(activity, "<Duration>k__BackingField") as TimeSpan? ?? TimeSpan.Zero,
            $"{name}{status}{(tags.Length == 0 ? string.Empty : $" ({tags})")}");
    });

    private static IEnumerable<string> TagsOf(object activity)
    {
        for (object? node = Members.Read(activity, "_tags", "_first"); node is not null; node = Members.Read(node, "Next"))
        {
            if (Members.Read(node, "Value") is KeyValuePair<string, object?> { Key: { } key, Value: { } value }
                && (value is string or Enum or Guid or decimal or TimeSpan || value.GetType().IsPrimitive)
                && !Secrets.AreMentionedIn(key))
            {
                yield return $"{key}={Cut(Convert.ToString(value, CultureInfo.InvariantCulture)!)}";
            }
        }
    }

    // Hides secrets first, because a part of one may no longer be recognized.
    private static string Cut(string value) =>
        Secrets.Hide(value) is var text && text.Length <= ValueLengthMax ? text : $"{text[..ValueLengthMax]}...";
}
