using System.Runtime.InteropServices;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>The calls that wait for descriptors: <c>poll</c>, <c>select</c> and <c>epoll</c>.</summary>
internal static class Readiness
{
    private const int SetBits = 64;

    // The events that make a descriptor a member of each set of select. No simulated descriptor has urgent data.
    private static readonly PollEvents[] SelectEvents =
        [PollEvents.In | PollEvents.HangUp | PollEvents.Error, PollEvents.Out | PollEvents.Error, PollEvents.None];

    public static void Register(CallTable table)
    {
        table.AddBlocking("poll", static call => PollAsync(call, TimeValue.DeadlineOf(call.Program, (int)call.C), mask: null));
        table.AddBlocking("ppoll", static call => TimedAsync(call, call.C, unit: 1, MaskAt(call, call.D), PollAsync));
        table.AddBlocking("select", static call => TimedAsync(call, call.E, TimeValue.Microsecond, mask: null, SelectAsync));
        table.AddBlocking("pselect6", static call =>
            TimedAsync(call, call.E, unit: 1, call.F == 0 ? null : MaskAt(call, call.Thread.Read<long>(call.F)), SelectAsync));
        table.Add("epoll_create", static call =>
            (int)call.A <= 0 ? -ErrorNumber.InvalidArgument : DescriptorCalls.Open(call, new EventPoll(call.Program), flags: 0));
        table.Add("epoll_create1", static call => ((int)call.A & ~DescriptorCalls.ClosesOnExec) != 0 ? -ErrorNumber.InvalidArgument
            : DescriptorCalls.Open(call, new EventPoll(call.Program), call.A));
        table.Add<EventPoll>("epoll_ctl", Control);
        table.AddBlocking<EventPoll>("epoll_wait", static (call, poll) =>
            TakeAsync(call, poll, TimeValue.DeadlineOf(call.Program, (int)call.D), mask: null));
        table.AddBlocking<EventPoll>("epoll_pwait", static (call, poll) =>
            TakeAsync(call, poll, TimeValue.DeadlineOf(call.Program, (int)call.D), MaskAt(call, call.E)));
        table.AddBlocking<EventPoll>("epoll_pwait2", static (call, poll) =>
            call.D == 0 ? TakeAsync(call, poll, NativeProgram.Never, MaskAt(call, call.E))
            : call.Thread.Read<TimeValue>(call.D).ToNanoseconds() is >= 0 and var timeout
                ? TakeAsync(call, poll, call.Program.Now + timeout, MaskAt(call, call.E))
                : new(-ErrorNumber.InvalidArgument));
        table.Add("epoll_ctl epoll_wait epoll_pwait epoll_pwait2", static call =>
            DescriptorCalls.Mismatch(call, ErrorNumber.InvalidArgument));
    }

    /// <summary>A regular file is always ready.</summary>
    public static PollEvents Of(OpenFile? file, NativeThread thread) => file switch
    {
        HostedSocket socket => socket.Poll,
        EventFile events => events.Poll(thread),
        ConsoleStream => PollEvents.Out,
        _ => PollEvents.In | PollEvents.Out,
    };

    private static PollEvents Of(int descriptor, NativeThread thread) => descriptor < 0 ? 0
        : thread.Process.Descriptors.Get<OpenFile>(descriptor) is var file && (file is not null || DescriptorCalls.IsReal(descriptor))
            ? Of(file, thread)
            : PollEvents.Invalid;

    private static ulong? MaskAt(SystemCall call, long address) => address == 0 ? null : call.Thread.Read<ulong>(address);

    /// <summary>Makes a call whose timeout is in memory, and stores the time that remains.</summary>
    private static async ValueTask<long> TimedAsync(
        SystemCall call, long address, long unit, ulong? mask, Func<SystemCall, long, ulong?, ValueTask<long>> wait)
    {
        long timeout = address == 0 ? 0 : call.Thread.Read<TimeValue>(address).ToNanoseconds(unit);
        long deadline = address == 0 ? NativeProgram.Never : call.Program.Now + timeout;
        long result = timeout < 0 ? -ErrorNumber.InvalidArgument : await wait(call, deadline, mask);
        if (timeout > 0)
        {
            call.Thread.Write(address, TimeValue.Of(Math.Max(0, deadline - call.Program.Now), unit));
        }

        return result;
    }

    /// <summary>Returns false if a signal has interrupted the wait.</summary>
    private static async ValueTask<bool> WaitAsync(SystemCall call, Func<bool> isReady, long deadline, ulong? mask)
    {
        await BusyLoop.SlowDownAsync(call);

        // Another thread may take the event before this one runs again.
        WaitResult result = WaitResult.Ready;
        while (result == WaitResult.Ready && !isReady() && (deadline > call.Program.Now || mask is not null))
        {
            call.Thread.Repeats = deadline > call.Program.Now ? 0 : call.Thread.Repeats;
            result = await call.Thread.WaitAsync(isReady, "a descriptor to be ready", deadline, signalMask: mask);
        }

        return result != WaitResult.Interrupted;
    }

    private static async ValueTask<long> PollAsync(SystemCall call, long deadline, ulong? mask)
    {
        if ((uint)call.B > call.Process.Descriptors.Limit)
        {
            return -ErrorNumber.InvalidArgument;
        }

        var entries = new PollEntry[(uint)call.B];
        call.Thread.Read(call.A, MemoryMarshal.AsBytes(entries.AsSpan()));
        bool isInterrupted = !await WaitAsync(call, () => Update() > 0, deadline, mask);
        int count = Update();
        call.Thread.Write(call.A, MemoryMarshal.AsBytes(entries.AsSpan()));
        return isInterrupted ? call.Thread.Interrupted(mayRestart: false) : count;

        int Update()
        {
            int ready = 0;
            foreach (ref PollEntry entry in entries.AsSpan())
            {
                entry = entry with { Ready = (short)(Of(entry.Descriptor, call.Thread) & ((PollEvents)entry.Wanted | PollEvents.Always)) };
                ready += entry.Ready != 0 ? 1 : 0;
            }

            return ready;
        }
    }

    private static async ValueTask<long> SelectAsync(SystemCall call, long deadline, ulong? mask)
    {
        int count = Math.Min((int)call.A, call.Process.Descriptors.Limit);
        if (count < 0)
        {
            return -ErrorNumber.InvalidArgument;
        }

        int bytes = (count + SetBits - 1) / SetBits * sizeof(long);
        long[] sets = [call.B, call.C, call.D];
        var members = new List<(int Set, int Descriptor)>();
        for (int set = 0; set < sets.Length; set++)
        {
            byte[] bits = sets[set] == 0 ? [] : call.Thread.Read(sets[set], bytes);
            members.AddRange(
                from i in Enumerable.Range(0, Math.Min(count, bits.Length * 8)) where ((bits[i / 8] >> (i % 8)) & 1) != 0 select (set, i));
        }

        if (members.Exists(member => Of(member.Descriptor, call.Thread) == PollEvents.Invalid))
        {
            return -ErrorNumber.BadDescriptor;
        }

        if (!await WaitAsync(call, () => members.Exists(IsReady), deadline, mask))
        {
            return call.Thread.Interrupted(mayRestart: false);
        }

        members = members.FindAll(IsReady);
        foreach ((int set, long address) in sets.Index().Where(static set => set.Item != 0))
        {
            byte[] bits = new byte[bytes];
            members.ForEach(member => bits[member.Descriptor / 8] |= (byte)(member.Set == set ? 1 << (member.Descriptor % 8) : 0));
            call.Thread.Write(address, bits);
        }

        return members.Count;

        bool IsReady((int Set, int Descriptor) member) => (Of(member.Descriptor, call.Thread) & SelectEvents[member.Set]) != 0;
    }

    private static long Control(SystemCall call, EventPoll poll) => call.Process.Descriptors.Get<OpenFile>((int)call.C) switch
    {
        (HostedSocket or EventFile or ConsoleStream) and var file => -poll.Control(call.Thread, (int)call.B, (int)call.C, file, call.D),
        null when !DescriptorCalls.IsReal((int)call.C) => -ErrorNumber.BadDescriptor,
        _ => -ErrorNumber.NotPermitted,
    };

    private static async ValueTask<long> TakeAsync(SystemCall call, EventPoll poll, long deadline, ulong? mask) =>
        (int)call.C <= 0 ? -ErrorNumber.InvalidArgument
        : await WaitAsync(call, () => poll.Poll(call.Thread) != 0, deadline, mask) ? poll.Take(call.Thread, call.B, (int)call.C)
        : call.Thread.Interrupted(mayRestart: false);

    private readonly record struct PollEntry(int Descriptor, short Wanted, short Ready);
}
