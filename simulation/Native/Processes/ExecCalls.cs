using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>Loads a program into a process. It resolves scripts itself, because the real kernel cannot find them.</summary>
internal static class ExecCalls
{
    private const int InterpretersMax = 4;

    public static async ValueTask<long> ExecuteAsync(SystemCall call)
    {
        long result = Load(call.Thread, call.Thread.ReadText(call.A), call.B, call.C);
        if (result == 0)
        {
            await call.Process.Descriptors.CloseAllAsync(isExec: true);
            call.Program.CheckWaits();
        }

        return result;
    }

    /// <summary>Loads the program of a process that the simulator has started. Returns the error, or null.</summary>
    public static string? Start(NativeThread thread, NativeCommand command)
    {
        SharedPages pages = thread.Process.Program.Tracer.Pages;
        Files.NativeFiles.Of(thread.Process.Program).Lower.Expose(command);
        try
        {
            long result = Load(thread, command.Program, Stage([command.Program, .. command.Arguments]), Stage(command.Variables));
            return result == 0 ? null : Marshal.GetPInvokeErrorMessage((int)-result);
        }
        catch (BadAddressException)
        {
            return "its arguments and variables are too long";
        }

        long Stage(IEnumerable<string> words) => pages.StageWords([.. words.Select(pages.Stage), 0]);
    }

    private static long Load(NativeThread thread, string path, long arguments, long variables)
    {
        SharedPages pages = thread.Process.Program.Tracer.Pages;
        for (int interpreters = 0; interpreters <= InterpretersMax; interpreters++)
        {
            if (ExecutableFile.Find(thread.Process, path, out int error) is not { } file)
            {
                return -error;
            }

            if (ExecutableFile.IsProgram(file.Head))
            {
                return Replace(thread, file, arguments, variables);
            }

            if (InterpreterOf(file.Head) is not [var interpreter, ..] line)
            {
                return -ProcessErrors.NotExecutable;
            }

            arguments = pages.StageWords([.. line.Append(path).Select(pages.Stage), .. ReadList(thread, arguments).Skip(1), 0]);
            path = interpreter;
        }

        return -ErrorNumber.TooManyLinks;
    }

    // The interpreter, and at most one argument.
    private static string[] InterpreterOf(byte[] head) => head is not [(byte)'#', (byte)'!', ..] ? []
        : Encoding.UTF8.GetString(head.AsSpan(2)).Split('\n')[0].Trim(' ', '\t')
            .Split([' ', '\t'], 2, StringSplitOptions.RemoveEmptyEntries);

    private static List<long> ReadList(NativeThread thread, long address)
    {
        List<long> list = [];
        while (address != 0 && thread.Read<long>(address + (list.Count * sizeof(long))) is not 0 and long item)
        {
            list.Add(item);
        }

        return list;
    }

    private static long Replace(NativeThread thread, ExecutableFile file, long arguments, long variables)
    {
        (NativeProcess process, NativeProgram program) = (thread.Process, thread.Process.Program);

        // The real call would wait until the tracer has reaped the other threads.
        process.Threads.FindAll(other => other != thread && other.IsAlive).ForEach(static other => other.Exit());
        if (file.Execute(thread, arguments, variables) is < 0 and long error)
        {
            return error;
        }

        (process.Leader, process.HasExecuted, thread.Id, thread.ClearsOnExit, thread.Name) = (thread.Tracee, true, process.Id, 0, null);
        process.Executable = file.Path;
        process.Signals.RemoveHandlers();
        process.DisposeTimers(static id => id != TimerCalls.AlarmId);
        program.Tracer.Run(() =>
        {
            thread.Tracee.MapSharedPages();
            program.Instructions.TrapCpuid(thread.Tracee);
        });
        HideRealMachine(thread);
        return 0;
    }

    // The auxiliary vector follows the number of arguments, the arguments and the variables on the stack.
    private static void HideRealMachine(NativeThread thread)
    {
        const int FirstIdentity = 11, LastIdentity = 14, RandomBytes = 25, ClockLibraryAddress = 33;
        long address = thread.Tracee.Registers.Rsp;
        address += sizeof(long) * (thread.Read<long>(address) + 2);
        address += sizeof(long) * (ReadList(thread, address).Count + 1);
        for (; thread.Read<long>(address) is not 0 and long kind; address += 2 * sizeof(long))
        {
            if (kind is (>= FirstIdentity and <= LastIdentity) or ClockLibraryAddress)
            {
                thread.Write(address + sizeof(long), kind == ClockLibraryAddress ? SharedPages.Address : NativeProcess.User);
            }
            else if (kind == RandomBytes)
            {
                MachineCalls.WriteRandom(thread, thread.Read<long>(address + sizeof(long)), 16);
            }
        }
    }
}
