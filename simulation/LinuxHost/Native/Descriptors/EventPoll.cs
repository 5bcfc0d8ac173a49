using System.Runtime.InteropServices;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>
/// An epoll instance. As in Linux, a file that changes enters a list of candidates, so a wait does not examine the idle descriptors.
/// </summary>
internal sealed class EventPoll(NativeProgram program) : EventFile(program)
{
    private const int Add = 1;
    private const int Delete = 2;
    private const int Modify = 3;
    private const int NestingMax = 4;
    private const uint OneShot = 1u << 30;
    private const uint EdgeTriggered = 1u << 31;

    private readonly Dictionary<(int Descriptor, OpenFile File), Interest> _interests = [];
    private readonly LinkedList<Interest> _candidates = new();

    /// <summary>Implements <c>epoll_ctl</c>. Returns an errno, or 0.</summary>
    public int Control(NativeThread thread, int operation, int descriptor, OpenFile file, long address)
    {
        Event wanted = operation == Delete ? default : thread.Read<Event>(address);
        Interest? interest = _interests.GetValueOrDefault((descriptor, file));
        int error = file == this || operation is not (Add or Delete or Modify) ? ErrorNumber.InvalidArgument
            : operation != Add ? (interest is null ? ErrorNumber.NoSuchFile : 0)
            : interest is not null ? ErrorNumber.FileExists
            : file is EventPoll inner && inner.Reaches(this, depth: 1) ? ErrorNumber.TooManyLinks
            : 0;
        if (error == 0 && operation == Delete)
        {
            interest!.Remove();
        }
        else if (error == 0)
        {
            (interest ??= new Interest(this, descriptor, file)).Arm(wanted);
            Program.CheckWaits();
        }

        return error;
    }

    public override PollEvents Poll(NativeThread thread)
    {
        for (LinkedListNode<Interest>? node = _candidates.First, next; node is not null; node = next)
        {
            next = node.Next;
            if (node.Value.Ready(thread) != 0)
            {
                return PollEvents.In;
            }

            if (!node.Value.ChangesSilently)
            {
                _candidates.Remove(node);
            }
        }

        return 0;
    }

    /// <summary>Writes the ready events, and returns their count. A level-triggered one moves to the end, so that none starves.</summary>
    public int Take(NativeThread thread, long target, int most)
    {
        var events = new List<Event>();
        for (int left = _candidates.Count; left > 0 && events.Count < most; left--)
        {
            LinkedListNode<Interest> node = _candidates.First!;
            _candidates.Remove(node);
            Interest interest = node.Value;
            PollEvents ready = interest.Ready(thread);
            if (ready != 0)
            {
                events.Add(interest.Wanted with { Events = (uint)ready });
                interest.IsArmed = (interest.Wanted.Events & OneShot) == 0;
            }

            if (interest.IsArmed && (interest.ChangesSilently || (ready != 0 && (interest.Wanted.Events & EdgeTriggered) == 0)))
            {
                _candidates.AddLast(node);
            }
        }

        thread.Write(target, MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(events)));
        return events.Count;
    }

    public override ValueTask<int> CloseAsync()
    {
        _interests.Values.ToList().ForEach(static interest => interest.Remove());
        return default;
    }

    private bool Reaches(EventPoll outer, int depth) => this == outer || depth > NestingMax
        || _interests.Keys.Any(key => key.File is EventPoll inner && inner.Reaches(outer, depth + 1));

    [StructLayout(LayoutKind.Sequential, Pack = 4)]
    private readonly record struct Event(uint Events, long Data);

    private sealed class Interest
    {
        private readonly EventPoll _owner;
        private readonly int _descriptor;
        private readonly OpenFile _file;
        private readonly LinkedListNode<Interest> _node;

        public Interest(EventPoll owner, int descriptor, OpenFile file)
        {
            (_owner, _descriptor, _file, _node) = (owner, descriptor, file, new LinkedListNode<Interest>(this));
            owner._interests.Add((descriptor, file), this);
            file.Changed += OnChanged;
        }

        public Event Wanted { get; private set; }

        public bool IsArmed { get; set; }

        /// <summary>A signal does not notify a signalfd, nor the epoll instance that contains one.</summary>
        public bool ChangesSilently => _file is SignalFile || (_file is EventPoll && (Wanted.Events & EdgeTriggered) == 0);

        public PollEvents Ready(NativeThread thread) => Readiness.Of(_file, thread) & ((PollEvents)Wanted.Events | PollEvents.Always);

        public void Arm(Event wanted)
        {
            (Wanted, IsArmed) = (wanted, true);
            OnChanged(SocketEvents.None);
        }

        public void Remove()
        {
            _file.Changed -= OnChanged;
            _owner._interests.Remove((_descriptor, _file));
            _node.List?.Remove(_node);
        }

        private void OnChanged(SocketEvents events)
        {
            PollEvents only = events == SocketEvents.Read ? PollEvents.In : events == SocketEvents.Write ? PollEvents.Out : 0;
            if (_file.References == 0)
            {
                Remove();
            }
            else if (IsArmed && (only == 0 || ((PollEvents)Wanted.Events & only) != 0 || _file is HostedSocket { IsHungUp: true }))
            {
                if (_node.List is null)
                {
                    _owner._candidates.AddLast(_node);
                }

                _owner.Notify(SocketEvents.Read);
            }
        }
    }
}
