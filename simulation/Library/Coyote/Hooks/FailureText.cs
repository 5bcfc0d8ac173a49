// An exception may override Message, StackTrace or ToString, and so its text can come from the code under test. That code needs an
// operation that has not ended, because it may wait. It takes no other steps: those could exhaust the limit, or let a later failure win.

using System.Diagnostics;

namespace SimGraph.Coyote.Hooks;

/// <summary>Formats the exception for which a schedule fails.</summary>
internal static class FailureText
{
    internal static string Of(Exception exception)
    {
        ScheduleThread? thread = ScheduleThread.Current;
        thread?.IsReporting = true;
        try
        {
            return exception.ToString();
        }
        catch (Exception failure)
        {
            return $"{exception.GetType()}, whose text throws {failure.GetType()}\n{new StackTrace(exception, fNeedFileInfo: true)}";
        }
        finally
        {
            thread?.IsReporting = false;
        }
    }

    /// <summary>Returns an exception with the same text, which runs no code under test.</summary>
    internal static Exception Freeze(Exception exception) => new FrozenException(Of(exception));

#pragma warning disable CA1032, CA1064 // Nothing throws it.
    private sealed class FrozenException(string text) : Exception(text)
    {
        public override string ToString() => Message;
    }
#pragma warning restore CA1032, CA1064
}
