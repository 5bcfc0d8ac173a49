using System.Text;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>Handles the calls for the ids, groups and attributes of a process.</summary>
internal static class IdentityCalls
{
    private const int NameBytes = 16;

    public static void Register(CallTable table)
    {
        table.Add("getpid", static call => call.Process.Id);
        table.Add("gettid", static call => call.Thread.Id);
        table.Add("getppid", static call => call.Process.ParentId);
        table.Add("getpgrp", static call => call.Process.Group);
        table.Add("getpgid", static call => Find(call)?.Group ?? -ProcessErrors.NoSuchProcess);
        table.Add("getsid", static call => Find(call)?.Session ?? -ProcessErrors.NoSuchProcess);
        table.Add("setpgid", SetGroup);
        table.Add("setsid", static call => call.Program.Processes.Exists(other => other.Group == call.Process.Id)
            ? -ErrorNumber.NotPermitted : call.Process.Session = call.Process.Group = call.Process.Id);
        UserCalls.Register(table);
        table.Add("prctl", static call => Control(call, option: (int)call.A, argument: call.B));
    }

    private static NativeProcess? Find(SystemCall call) =>
        call.Program.Processes.Find(other => other.Id == ((int)call.A == 0 ? call.Process.Id : (int)call.A));

    private static long SetGroup(SystemCall call)
    {
        if (Find(call) is not { } process || (process != call.Process && process.Parent != call.Process))
        {
            return -ProcessErrors.NoSuchProcess;
        }

        int group = (int)call.B == 0 ? process.Id : (int)call.B;
        if (process.Session == process.Id
            || (group != process.Id && !call.Program.Processes.Exists(other => other.Group == group && other.Session == process.Session)))
        {
            return -ErrorNumber.NotPermitted;
        }

        process.Group = group;
        return 0;
    }

    private static long Control(SystemCall call, int option, long argument)
    {
        const int SetParentSignal = 1, GetParentSignal = 2, GetDumpable = 3, SetDumpable = 4, SetName = 15, GetName = 16;
        const int SetTimerSlack = 29, SetSubreaper = 36, GetSubreaper = 37, SetNoNewPrivileges = 38, DisableHugePages = 41;
        NativeThread thread = call.Thread;
        switch (option)
        {
            case SetParentSignal when argument is >= 0 and <= Signals.Last:
                call.Process.SignalAtEndOfParent = (int)argument;
                return 0;
            case GetParentSignal:
                thread.Write(argument, call.Process.SignalAtEndOfParent);
                return 0;
            case SetSubreaper:
                call.Process.IsSubreaper = argument != 0;
                return 0;
            case GetSubreaper:
                thread.Write(argument, call.Process.IsSubreaper ? 1 : 0);
                return 0;
            case SetName:
                thread.Name = thread.ReadText(argument);
                if (thread.Id == call.Process.Id)
                {
                    call.Process.Name = thread.Name;
                }

                return 0;
            case GetName:
                byte[] name = Encoding.UTF8.GetBytes((thread.Name ?? call.Process.Name).PadRight(NameBytes, '\0'));
                thread.Write(argument, [.. name.AsSpan(0, NameBytes - 1), 0]);
                return 0;
            case GetDumpable:
                return 1;
            case SetDumpable or SetTimerSlack or SetNoNewPrivileges or DisableHugePages:
                return 0;
            default:
                return UserCalls.Control(call.Process, option: option, value: argument);
        }
    }
}
