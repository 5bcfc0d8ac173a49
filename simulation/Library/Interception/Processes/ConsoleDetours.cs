using System.Text;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Sends what a machine prints to the story of the run. Only the scenario itself prints to the real console.</summary>
internal static class ConsoleDetours
{
    private const string ConsoleType = "System.Console, System.Console";

    private static Streams OfProcess => InterceptedRun.Current.Process.Part<Streams>();

    [Replaces(ConsoleType, "get_Out")]
    private static TextWriter GetOut() =>
        OfProcess.Out ??= new LineWriter(InterceptedRun.Current.Process.Machine, static () => Console.Out);

    [Replaces(ConsoleType, "get_Error")]
    private static TextWriter GetError() =>
        OfProcess.Error ??= new LineWriter(InterceptedRun.Current.Process.Machine, static () => Console.Error);

    [Replaces(ConsoleType, "SetOut")]
    private static void SetOut(TextWriter writer) => OfProcess.Out = writer;

    [Replaces(ConsoleType, "SetError")]
    private static void SetError(TextWriter writer) => OfProcess.Error = writer;

    // Like a service, a simulated process has no input and no terminal.
    [Replaces(ConsoleType, "get_In")]
    private static TextReader GetIn() => OfProcess.In;

    [Replaces(ConsoleType, "SetIn")]
    private static void SetIn(TextReader reader) => OfProcess.In = reader;

    [Replaces(ConsoleType, "get_IsInputRedirected")]
    [Replaces(ConsoleType, "get_IsOutputRedirected")]
    [Replaces(ConsoleType, "get_IsErrorRedirected")]
    private static bool IsRedirected() => true;

    [Detour(ConsoleType, "ReadKey")]
    [Detour(ConsoleType, "get_KeyAvailable")]
    private static void ReadKey() => throw new InvalidOperationException("a simulated process has no console from which to read keys");

    [Replaces(ConsoleType, "get_WindowWidth")]
    [Replaces(ConsoleType, "get_BufferWidth")]
    [Replaces(ConsoleType, "get_LargestWindowWidth")]
    private static int GetWidth() => 80;

    [Replaces(ConsoleType, "get_WindowHeight")]
    [Replaces(ConsoleType, "get_BufferHeight")]
    [Replaces(ConsoleType, "get_LargestWindowHeight")]
    private static int GetHeight() => 24;

    [Replaces(ConsoleType, "get_CursorLeft")]
    [Replaces(ConsoleType, "get_CursorTop")]
    private static int GetCursor() => 0;

    [Replaces(ConsoleType, "GetCursorPosition")]
    private static (int Left, int Top) GetPosition() => (0, 0);

    [Replaces(ConsoleType, "get_TreatControlCAsInput")]
    private static bool ReadsControlC() => false;

    [Replaces(ConsoleType, "OpenStandardInput")]
    private static Stream OpenInput() => Stream.Null;

    [Replaces(ConsoleType, "OpenStandardOutput")]
    [Replaces(ConsoleType, "OpenStandardError")]
    private static Stream OpenOutput() => new Output(new LineWriter(InterceptedRun.Current.Process.Machine, static () => Console.Out));

    [Replaces(ConsoleType, "set_ForegroundColor")]
    [Replaces(ConsoleType, "set_BackgroundColor")]
    [Replaces(ConsoleType, "ResetColor")]
    [Replaces(ConsoleType, "set_Title")]
    [Replaces(ConsoleType, "set_InputEncoding")]
    [Replaces(ConsoleType, "set_OutputEncoding")]
    [Replaces(ConsoleType, "set_TreatControlCAsInput")]
    [Replaces(ConsoleType, "set_CursorVisible")]
    [Replaces(ConsoleType, "SetCursorPosition")]
    [Replaces(ConsoleType, "Beep")]
    [Replaces(ConsoleType, "Clear")]
    private static void ChangeTerminal()
    {
    }

    private sealed class Streams
    {
        public TextWriter? Out { get; set; }

        public TextWriter? Error { get; set; }

        public TextReader In { get; set; } = TextReader.Null;
    }

    // For a derived class, MemoryStream passes every kind of write to these two methods.
    private sealed class Output(TextWriter lines) : MemoryStream
    {
        public override void Write(byte[] buffer, int offset, int count) => lines.Write(Encoding.UTF8.GetString(buffer, offset, count));

        public override void WriteByte(byte value) => Write([value], 0, 1);
    }

    private sealed class LineWriter(Machine machine, Func<TextWriter> real) : TextWriter
    {
        private const int LineLengthMax = 4000;

        private readonly StringBuilder _line = new();

        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value) => Write($"{value}");

        public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

        public override void Write(string? value)
        {
            // A shared static field may keep the writer after its run.
            if (machine == machine.World.Harness || PatchedRuntime.Current != machine.World.Interceptor)
            {
                using var outside = new RealScope();
                real().Write(value);
                return;
            }

            InterceptedRun run = InterceptedRun.Current;
            bool Flows() => !run.Kernel.Faults.IsActive(machine, SystemCallFault.OutputStall);
            if (run.Waits.CanPause && run.Kernel.Faults.Strikes(machine, SystemCallFault.OutputStall))
            {
                run.Waits.Wait("the reader of its output", Timeout.InfiniteTimeSpan, Flows, Flows, isInterruptible: false);
            }

            foreach (char next in machine.World.Trace.IsRecording ? value.AsSpan() : [])
            {
                if (next == '\n')
                {
                    machine.World.Trace.Note(machine, "console", $"{_line}".Trim());
                    _line.Clear();
                }
                else if (_line.Length < LineLengthMax)
                {
                    _line.Append(next);
                }
            }
        }
    }
}
