using SimGraph.Hosting.Files;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Linux.Sockets;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const short PollIn = 1;
    private const short PollOut = 4;
    private const short PollError = 8;
    private const short PollHangUp = 16;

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
        if (Caller is not { } process || count == 0
            || (process.Descriptors.Socket(events->FileDescriptor) is null && process.Descriptors.Watcher(events->FileDescriptor) is null))
        {
            real = true;
            return 0;
        }

        if (UpdateTriggered(process, events, count) == 0 && milliseconds != 0)
        {
            s_threads!.Wait(() => UpdateTriggered(process, events, count) > 0, milliseconds, "a socket to be ready");
        }

        *triggered = UpdateTriggered(process, events, count);
        return 0;
    }

    public static int CreateSocketEventPort(nint* port, ref bool real)
    {
        real = Caller is null;
        *port = ProcessDescriptors.EventPortNumber;
        return 0;
    }

    public static int TryChangeSocketEventRegistration(nint port, nint socket, int currentEvents, int newEvents, nint data, ref bool real)
    {
        if (Find(socket, ref real) is not { } found)
        {
            return Missing(real);
        }

        found.Watch = newEvents == 0 ? null : data;
        found.RaiseEvents(found.Ready);
        return 0;
    }

    public static int WaitForSocketEvents(nint port, SocketEvent* buffer, int* count, ref bool real)
    {
        if (Caller is not { } process)
        {
            real = true;
            return 0;
        }

        EventPort events = process.Descriptors.Events;
        if (!events.HasEvents)
        {
            WaitFor(() => events.HasEvents, "events of sockets");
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
            if (process.Descriptors.Socket(events[i].FileDescriptor) is { } socket)
            {
                int ready = (socket.CanRead ? PollIn : 0) | (socket.CanWrite ? PollOut : 0);
                int always = (socket.Error != 0 ? PollError : 0) | (socket.IsHungUp ? PollHangUp : 0);
                events[i].TriggeredEvents = (short)((events[i].Events & ready) | always);
                triggered += events[i].TriggeredEvents != 0 ? 1u : 0;
            }
            else if (process.Descriptors.Watcher(events[i].FileDescriptor) is { } watcher)
            {
                events[i].TriggeredEvents = (short)(watcher.HasEvents ? events[i].Events & PollIn : 0);
                triggered += events[i].TriggeredEvents != 0 ? 1u : 0;
            }
        }

        return triggered;
    }
}
