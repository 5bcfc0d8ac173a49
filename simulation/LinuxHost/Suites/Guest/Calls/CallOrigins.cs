using System.Reflection;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Trace;

// A client that shares its connections sends from a loop, which has neither the stack nor the async-local values of the caller. But the
// caller must wake that loop from within the library. So a call that a library sends by itself belongs to its latest caller that has
// woken other work.


namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>Finds the work and the source lines that a call comes from.</summary>
internal sealed class CallOrigins
{
    // Covers the opening of a connection.
    private static readonly TimeSpan HandoverTime = TimeSpan.FromMilliseconds(100);

    private readonly CallWatch _watch;
    private readonly ProgramStacks _stacks;
    private readonly List<ClientLibrary> _libraries = [];
    private readonly AsyncLocal<bool> _usesOwnConnection = new();
    private (int Owner, TimeSpan At) _latestRequest;

    public CallOrigins(CallWatch watch, ProgramStacks stacks)
    {
        (_watch, _stacks) = (watch, stacks);
        TestSession.Of(watch.Process).Observer.Called += OnThreadCall;
    }

    /// <summary>Whether the current thread's calls can have an owner.</summary>
    public bool MayOwn => IsObserved && (Context != 0 || _watch.DefaultOwner != 0 || _watch.Attribute is not null);

    /// <summary>The owner to which a gap in the current traffic is charged. It errs toward the request that has just run.</summary>
    public int LikelyOwner
    {
        get
        {
            if (Context != 0)
            {
                return Context;
            }

            bool isRecent = _latestRequest.Owner != 0 && Now - _latestRequest.At <= HandoverTime;
            return isRecent ? _latestRequest.Owner : _watch.DefaultOwner;
        }
    }

    /// <summary>
    /// Whether to assume that a library which has not yet sent from a loop of its own never does. That saves a stack walk at each wake-up.
    /// </summary>
    public bool KnowsLoops { get; set; }

    /// <summary>Returns an earlier call with the same origin as a call of a copy; null if its stack must be walked.</summary>
    public Func<ObservedCall, ObservedCall?>? Recall { get; set; }

    private bool IsObserved => Caller.Process is not null && Context != CallWatch.Unobserved;

    private int Context => _watch.Owner.Value is not 0 and var owner ? owner : _watch.Host.Value?.StartOwner ?? 0;

    private TimeSpan Now => _watch.Process.Machine.World.Now;

    /// <summary>Called during the first send of a connection, with the type that has created its socket.</summary>
    public ClientLibrary LibraryOf(Type opener)
    {
        ClientLibrary? library = _libraries.Find(known => known.Assembly == opener.Assembly);
        if (library is null)
        {
            _libraries.Add(library = new ClientLibrary(opener.Assembly));
        }

        library.HasLoop |= SendsByItself(library, _stacks.Walk());
        return library;
    }

    /// <summary>Returns the origin of the call that the current thread sends. It may block.</summary>
    public CallOrigin Of(ClientLibrary? library, ObservedCall call)
    {
        if (!IsObserved || (!MayOwn && library?.Latest is null))
        {
            return new CallOrigin(0, []);
        }

        bool isSentByCopy = Context is CallOwners.Request or CallOwners.Other && library is not { HasLoop: true };
        if (isSentByCopy && Recall?.Invoke(call) is { } known)
        {
            return new CallOrigin(Context, [.. known.Stack])
            {
                Handler = known.Handler?.Method,
                Author = known.Author,
                IsOfEfCore = known.IsOfEfCore,
                IsOnKestrel = known.IsOnKestrel,
            };
        }

        LogicalStack stack = _stacks.Walk();
        if (library is not null && SendsByItself(library, stack))
        {
            return OfLoop(library, call.Server, stack);
        }

        if (library?.Latest?.Context == Context)
        {
            // The caller sends its call itself, so it has woken the other work for another purpose.
            library.Latest = null;
        }

        if (Context == 0 && stack.Frames is [])
        {
            library?.UsedByPackageAt = Now;
        }

        return Capture(stack, stack.Frames)();
    }

    /// <summary>Notes for the current background work whether the user's code opens its connection.</summary>
    public void OnOpening()
    {
        if (IsObserved && Context == 0 && _watch.DefaultOwner == CallOwners.Background)
        {
            _usesOwnConnection.Value = AuthorIn(_stacks.Walk()) == CallAuthor.Application;
        }
    }

    public IReadOnlyList<MethodBase> MethodsOfCaller() => OwnMethodsIn(_stacks.Walk());

    public LogicalStack StackOfCaller() => _stacks.Walk();

    /// <summary>See <see cref="ObservedCall.Dispatcher"/>.</summary>
    public string? FindDispatcher() => _stacks.Walk().Examine(methods => methods.Reverse()
        .TakeWhile(method => !_watch.Process.OwnCode.Contains(method))
        .Select(static method => method.Module.ScopeName.Split('.')[0])
        .FirstOrDefault(static name => name is not ("System" or "Microsoft" or "SimGraph")));

    private static bool SendsByItself(ClientLibrary library, LogicalStack stack) =>
        stack.Frames is [] && !stack.Examine(library.IsCalledIn);

    private static bool HasModule(LogicalStack stack, string name) =>
        stack.Examine(methods => methods.Select(static method => method.Module).Distinct().Any(module => module.ScopeName == name));

    private List<MethodBase> OwnMethodsIn(LogicalStack stack) =>
        stack.Examine(methods => methods.Where(method => _watch.Process.OwnCode.Contains(method.DeclaringType)).ToList());

    // The user's methods beyond the dispatch of a route are middleware and filters.
    private string? HandlerIn(IEnumerable<MethodBase> methods)
    {
        MethodBase? outermost = null;
        foreach (MethodBase method in methods)
        {
            if (_watch.Process.OwnCode.Contains(method.DeclaringType))
            {
                outermost = method;
            }
            else if (outermost is not null && Dispatches(method.Module.ScopeName))
            {
                return StackCapture.FrameOf(outermost, null, 0).Method;
            }
        }

        return null;

        static bool Dispatches(string module) => module is "Microsoft.AspNetCore.Routing.dll" or "Microsoft.AspNetCore.Mvc.Core.dll"
            or "Microsoft.AspNetCore.Http.Extensions.dll" or "Grpc.AspNetCore.Server.dll";
    }

    private CallOrigin OfLoop(ClientLibrary library, string server, LogicalStack stack)
    {
        // A loop keeps the context of the work that has started it. But the rest of a call on which a caller blocks looks like a loop too.
        library.HasLoop = true;
        if (library.Latest is { } latest && (Context == 0 || Context == latest.Context || Now - latest.At <= HandoverTime))
        {
            return latest.Origin();
        }

        // Npgsql sends a synchronous batch from a helper thread. The workers of a package all have the same context, so one of them may
        // have discarded the handover of another.
        if (Context == 0 && Now - library.UsedByPackageAt <= HandoverTime)
        {
            return Capture(stack, [])();
        }

        if (Context == 0 && LikelyOwner != _watch.DefaultOwner)
        {
            _watch.AddGap(LikelyOwner, Caller.Unsimulated(() => CallGaps.UnknownOwner(server, library.Assembly.GetName().Name)));
        }

        // The loop may send it for the user's code.
        return Capture(stack, [])() with { Author = CallAuthor.Application };
    }

    private CallAuthor AuthorIn(LogicalStack stack)
    {
        bool isBackground = Context == 0;
        return stack.Examine(methods => CallAuthors.Of(methods, _watch.Process.OwnCode.Contains, isBackground));
    }

    // A method that returns a task without awaiting it is on no later stack. But it was there when the connection was opened.
    private CallAuthor AuthorOf(LogicalStack stack) =>
        AuthorIn(stack) is var author && author == CallAuthor.Package && _usesOwnConnection.Value ? CallAuthor.Application : author;

    private void OnThreadCall(ThreadCall call, object? subject)
    {
        bool wakes = call is ThreadCall.QueueWork or ThreadCall.Pulse or ThreadCall.PulseAll or ThreadCall.Start;
        if (wakes && Context > 0)
        {
            _latestRequest = (Context, Now);
        }

        bool mayWakeLoop = KnowsLoops ? _libraries.Exists(static known => known.HasLoop) : _libraries is not [];
        if (!wakes || !mayWakeLoop || !IsObserved)
        {
            return;
        }

        LogicalStack stack = _stacks.Walk();
        if (stack.Examine(methods => _libraries.Find(known => known.IsCalledIn(methods))) is { } library)
        {
            library.Latest = new(Context, Now, Capture(stack, MayOwn ? stack.Frames : []));
            if (library.HasLoop)
            {
                // A direct request begins now, while the statement of its test is on the stack.
                library.Latest.Origin();
            }
        }
    }

    // The methods that await the call can only be found before the thread blocks.
    private Func<CallOrigin> Capture(LogicalStack stack, List<SourceFrame> frames)
    {
        if (Context != 0 || _watch.Attribute is not { } attribute)
        {
            var known = new CallOrigin(Context != 0 ? Context : _watch.DefaultOwner, frames)
            {
                Handler = frames is [] ? null : stack.Examine(HandlerIn),
                Author = MayOwn ? AuthorOf(stack) : default,
                IsOfEfCore = MayOwn && HasModule(stack, "Microsoft.EntityFrameworkCore.Relational.dll"),
                IsOnKestrel = MayOwn && HasModule(stack, "Microsoft.AspNetCore.Server.Kestrel.Core.dll"),
            };
            return () => known;
        }

        List<MethodBase> methods = OwnMethodsIn(stack);
        CallOrigin? origin = null;
        return () =>
        {
            origin ??= new CallOrigin(attribute(methods), frames);
            _latestRequest = origin.Owner == 0 ? _latestRequest : (origin.Owner, Now);
            return origin;
        };
    }
}
