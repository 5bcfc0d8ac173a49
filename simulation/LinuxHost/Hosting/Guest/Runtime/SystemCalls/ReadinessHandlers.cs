using SimGraph.Hosting.Guest.Runtime.Files;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Waits until sockets are ready, by polling or through an event port.</summary>
internal static unsafe class ReadinessHandlers
{
    /// <summary>An entry of <c>poll</c>.</summary>
    public struct PollEvent
    {
        public int FileDescriptor;
        public short Events;
        public short TriggeredEvents;
    }

    /// <summary>An event returned by the event port.</summary>
    public struct SocketEvent
    {
        public nint Data;
        public int Events;
        public int Padding;
    }

    public static int Poll(PollEvent* events, uint count, int milliseconds, uint* triggered, ref bool real)
    {
        if (Caller.Process is not { } process || count == 0
            || (process.Descriptors.Socket(events->FileDescriptor) is null && process.Descriptors.Watcher(events->FileDescriptor) is null))
        {
            real = true;
            return 0;
        }

        if (UpdateTriggered(process, events, count) == 0 && milliseconds != 0)
        {
            Caller.Threads.Wait(() => UpdateTriggered(process, events, count) > 0, milliseconds, "a socket to be ready");
        }

        *triggered = UpdateTriggered(process, events, count);
        return 0;
    }

    public static int CreateSocketEventPort(nint* port, ref bool real)
    {
        real = Caller.Process is null;
        *port = ProcessDescriptors.EventPortNumber;
        return 0;
    }

    public static int TryChangeSocketEventRegistration(nint port, nint socket, int currentEvents, int newEvents, nint data, ref bool real)
    {
        if (CallerSockets.Find(socket, ref real) is not { } found)
        {
            return CallerSockets.Missing(real);
        }

        found.Watch = newEvents == 0 ? null : data;
        found.RaiseEvents(found.Ready);
        return 0;
    }

    public static int WaitForSocketEvents(nint port, SocketEvent* buffer, int* count, ref bool real)
    {
        if (Caller.Process is not { } process)
        {
            real = true;
            return 0;
        }

        EventPort events = process.Descriptors.Events;
        if (!events.HasEvents)
        {
            Caller.Threads.Wait(() => events.HasEvents, Timeout.Infinite, "events of sockets");
        }

        int taken = 0;
        while (taken < *count && events.TryTake(out nint data, out SocketEvents what))
        {
            buffer[taken++] = new SocketEvent { Data = data, Events = (int)what };
        }

        *count = taken;
        return 0;
    }

    private static uint UpdateTriggered(HostedProcess process, PollEvent* events, uint count)
    {
        uint triggered = 0;
        for (uint i = 0; i < count; i++)
        {
            PollEvents ready = process.Descriptors.Socket(events[i].FileDescriptor)?.Poll
                ?? (process.Descriptors.Watcher(events[i].FileDescriptor) is { HasEvents: true } ? PollEvents.In : 0);
            events[i].TriggeredEvents = (short)(ready & ((PollEvents)events[i].Events | PollEvents.Always));
            triggered += events[i].TriggeredEvents != 0 ? 1u : 0;
        }

        return triggered;
    }
}
