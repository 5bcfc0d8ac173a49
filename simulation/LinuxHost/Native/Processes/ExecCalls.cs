using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>Loads a program into a process. It resolves scripts itself, because the real kernel cannot find them.</summary>
internal static class ExecCalls
{
    private const int InterpretersMax = 4;

    public static async ValueTask<long> ExecuteAsync(SystemCall call, long path, long arguments, long variables)
    {
        long result = Load(call.Thread, call.Thread.ReadText(path), arguments, variables);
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
        if (command.Image is not null)
        {
            if (ImageUser.Find(thread.Process, command.User) is not { } user)
            {
                return $"the image has no user or group '{command.User}'";
            }

            thread.Process.Credentials = user.Credentials;
            command = ValueOf(command, "HOME") is null ? command with { Variables = [.. command.Variables, $"HOME={user.Home}"] } : command;
        }

        try
        {
            string path = Search(thread.Process, command);
            long result = Load(thread, path, Stage([command.Program, .. command.Arguments]), Stage(command.Variables));
            return result == 0 ? null : Marshal.GetPInvokeErrorMessage((int)-result);
        }
        catch (BadAddressException)
        {
            return "its arguments and variables are too long";
        }

        long Stage(IEnumerable<string> words) => pages.StageWords([.. words.Select(pages.Stage), 0]);
    }

    private static string? ValueOf(NativeCommand command, string name) =>
        command.Variables.FirstOrDefault(variable => variable.StartsWith($"{name}=", StringComparison.Ordinal))?[(name.Length + 1)..];

    private static string Search(NativeProcess process, NativeCommand command)
    {
        string[] folders = command.Program.Contains('/') ? [] : ValueOf(command, "PATH")?.Split(':') ?? [];
        return folders.Select(folder => Path.Join(folder, command.Program))
            .FirstOrDefault(path => ExecutableFile.Find(process, path, out _) is not null, command.Program);
    }

    private static long Load(NativeThread thread, string path, long arguments, long variables)
    {
        SharedPages pages = thread.Process.Program.Tracer.Pages;
        string name = Path.GetFileName(path);
        for (int interpreters = 0; interpreters <= InterpretersMax; interpreters++)
        {
            if (ExecutableFile.Find(thread.Process, path, out int error) is not { } file)
            {
                return -error;
            }

            if (ExecutableFile.IsProgram(file.Head))
            {
                long result = thread.Process.Program.Command.Image is null ? Replace(thread, file, file, path, arguments, variables)
                    : ReplaceInImage(thread, file, path, arguments, variables);
                if (result == 0)
                {
                    thread.Process.Name = name;
                }

                return result;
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

    public static List<long> ReadList(NativeThread thread, long address)
    {
        List<long> list = [];
        while (address != 0 && thread.Read<long>(address + (list.Count * sizeof(long))) is not 0 and long item)
        {
            list.Add(item);
        }

        return list;
    }

    private static long ReplaceInImage(NativeThread thread, ExecutableFile file, string path, long arguments, long variables)
    {
        var program = new ElfProgram(file);
        if (ExecutableFile.Find(thread.Process, program.Loader ?? path, out int error) is not { } first)
        {
            return -error;
        }

        // The real kernel would look for a further interpreter outside the image.
        if (!ExecutableFile.IsProgram(first.Head) || new ElfProgram(first) is not { Loader: null } loader)
        {
            return -ProcessErrors.NotExecutable;
        }

        if (Replace(thread, file, first, path, arguments, variables) is < 0 and long failure)
        {
            return failure;
        }

        if (program.Loader is not null)
        {
            long descriptor = file.OpenIn(thread);
            if (!program.TryMap(thread, descriptor, loader, new AuxiliaryVector(thread)))
            {
                thread.Signal(Signals.SegmentationFault);
                return 0;
            }

            thread.Inject("close", descriptor);
        }

        return 0;
    }

    // The real kernel loads the executed file, which is the program or its loader.
    private static long Replace(
        NativeThread thread, ExecutableFile file, ExecutableFile executed, string path, long arguments, long variables)
    {
        (NativeProcess process, NativeProgram program) = (thread.Process, thread.Process.Program);

        // The real call would wait until the tracer has reaped the other threads.
        process.Threads.FindAll(other => other != thread && other.IsAlive).ForEach(static other => other.Exit());
        if (executed.Execute(thread, arguments, variables) is < 0 and long error)
        {
            return error;
        }

        (process.Leader, process.HasExecuted, thread.Id, thread.ClearsOnExit, thread.Name) = (thread.Tracee, true, process.Id, 0, null);
        (process.Executable, process.Credentials) = (file.Path, process.Credentials.AfterExecuting(file.Status));
        process.Signals.RemoveHandlers();
        process.DisposeTimers(static id => id != TimerCalls.AlarmId);
        program.Tracer.Run(() =>
        {
            thread.Tracee.MapSharedPages();
            program.Instructions.TrapCpuid(thread.Tracee);
            ProgramLayout.Apply(thread, path);
        });
        process.Addresses = new();
        return 0;
    }
}
