// With --seed, SIMGRAPH_NATIVE_LOG=FILE turns the log on. Two logs show where two runs diverge.

using System.Globalization;
using System.Text;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>Appends a line for each trapped call to the file that <see cref="Variable"/> names, with the hash of the run so far.</summary>
internal sealed class CallLog(string path)
{
    public const string Variable = "SIMGRAPH_NATIVE_LOG";

    private const int TextMax = 100;

    public static CallLog? FromEnvironment() => Environment.GetEnvironmentVariable(Variable) is [_, ..] path ? new CallLog(path) : null;

    /// <summary>Shows an argument as text if it points to any. Called before the call changes the memory.</summary>
    public static string Describe(SystemCall call) =>
        $"{CallNames.Of(call.Number)}({Argument(call.Thread, call.A)}, {Argument(call.Thread, call.B)}, "
        + string.Create(CultureInfo.InvariantCulture, $"{call.C:x}, {call.D:x}, {call.E:x}, {call.F:x})");

    public static string Describe(long result) => result switch
    {
        SystemCall.Real => "real",
        SystemCall.Restart => "restart",
        _ => result.ToString(CultureInfo.InvariantCulture),
    };

    public void Write(NativeThread thread, string text)
    {
        Machine machine = thread.Process.Program.Machine;
        File.AppendAllText(path, string.Create(
            CultureInfo.InvariantCulture,
            $"{machine.World.Now.TotalSeconds:F6} {machine.Name} {thread.Id} {text} #{machine.World.Scheduler.Hash:x16}\n"));
    }

    private static string Argument(NativeThread thread, long value)
    {
        Span<byte> bytes = stackalloc byte[TextMax];
        int end = thread.Tracee.TryRead(value, bytes) ? bytes.IndexOfAnyExceptInRange((byte)' ', (byte)'~') : 0;
        return end < 0 || (end > 1 && bytes[end] is 0 or (byte)'\n') ? $"\"{Encoding.ASCII.GetString(end < 0 ? bytes : bytes[..end])}\""
            : value.ToString("x", CultureInfo.InvariantCulture);
    }
}
