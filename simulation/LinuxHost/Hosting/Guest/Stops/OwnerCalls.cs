using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Follows which object the current code works for. It finds objects without hashing them, which a program could see.</summary>
/// <param name="singleton">Has a value in work that belongs to no caller, such as that of a class constructor.</param>
/// <param name="ledger">Knows whether an owner that is forgotten still has work.</param>
internal sealed class OwnerCalls(AsyncLocal<object?> singleton, WorkLedger ledger)
{
    private readonly AsyncLocal<OwnerCall?> _current = new();
    private readonly List<WorkOwner> _owners = [];

    // The running methods of all threads. A call of an object from its own code has no OwnerCall.
    private readonly List<(HostedThread Thread, OwnerCall? Call, OwnerCall? Before)> _frames = [];
    private long _calls;
    private int _created;

    public OwnerCall? Current => _current.Value is { } call && call.Singleton == singleton.Value ? call : null;

    /// <summary>See <see cref="WorkOwner.Strangers"/>.</summary>
    public List<Type> Strangers { get; } = [];

    // Each call of an object comes here, and reading a weak reference costs more than comparing types.
    public WorkOwner? Find(object target)
    {
        Type type = target.GetType();
        for (int i = _owners.Count - 1; i >= 0; i--)
        {
            if (ReferenceEquals(_owners[i].Type, type) && _owners[i].Target == target)
            {
                return _owners[i];
            }
        }

        return null;
    }

    public WorkOwner? WithNumber(int number) => _owners.Find(owner => owner.Number == number);

    /// <summary>See <see cref="ObservedStop.Children"/>.</summary>
    public WorkOwner[] ChildrenOf(WorkOwner owner, object target) => owner.Parts is [] ? [] : Caller.Unsimulated(() =>
        Members.FieldsOf(owner.Type).Where(field => owner.Parts.Exists(field.FieldType.IsAssignableFrom))
            .Select(field => field.GetValue(target)).OfType<object>().Select(Find).OfType<WorkOwner>().ToArray());

    /// <summary>Returns null unless the call comes from outside the object.</summary>
    /// <param name="self">The calling thread.</param>
    /// <param name="target">Null for an object that owns nothing.</param>
    /// <param name="method">The name of the method.</param>
    public OwnerCall? Enter(HostedThread self, object? target, string method)
    {
        OwnerCall? caller = Current;
        if (target is null || ((caller?.Target ?? caller?.Owner?.Target) == target && !caller!.IsOfHost))
        {
            _frames.Add((self, null, null));
            return null;
        }

        if (caller is { Owner: null, Product: { } product } && IsProduct(target, method, product))
        {
            caller.Owner = Find(target) ?? Add(target, caller);
            caller = caller.Caller;
        }

        var call = new OwnerCall(method, caller, ++_calls) { Target = target, Owner = Find(target), Singleton = singleton.Value };
        if (method != ".ctor")
        {
            call.Owner?.LatestCall = call;
        }

        return Push(self, call);
    }

    /// <param name="self">The calling thread.</param>
    /// <param name="product">See <see cref="OwnerCall.Product"/>. Null for a class constructor, whose work has no owner.</param>
    /// <param name="method">The name of the method.</param>
    public void EnterStatic(HostedThread self, string? product, string method) =>
        Push(self, new OwnerCall(method, product is null ? null : Current, ++_calls) { Product = product, Singleton = singleton.Value });

    /// <summary>Gives the further work of this thread to the host that it starts.</summary>
    public void EnterMain() =>
        _current.Value = new OwnerCall(OwnerCall.Main, caller: null, ++_calls) { Product = WorkOwner.Host, Singleton = singleton.Value };

    /// <summary>Returns the host that has created a request pipeline. The execution context does not flow into requests.</summary>
    public object? HostOf(object pipeline) => _owners.Find(owner => owner.Pipeline?.Target == pipeline)?.Target;

    public void Return(HostedThread self, object? result)
    {
        if (_frames[TopOf(self)].Call is not { } call)
        {
            return;
        }

        call.HasReturned = true;
        if (call.Owner is not null || call.Product is not null)
        {
            object? handle = result is ValueType ? SourceOf(result) : result;
            call.Result = handle as Task;
            call.HandsWorkOver = call is { Product: null, Owner: { } owner } && (handle is Task
                ? result!.GetType().GenericTypeArguments is [var awaited, ..] && IsHandle(awaited, owner)
                : handle != result || (result is not null && IsHandle(result.GetType(), owner)));
        }
    }

    public void Leave(HostedThread self)
    {
        int top = TopOf(self);
        if (_frames[top] is (_, { } call, var before))
        {
            (call.Target, call.IsRunning) = (null, false);
            _current.Value = before;
        }

        _frames.RemoveAt(top);
    }

    /// <summary>Gives a call and its callers their owners, because work may now outlive them.</summary>
    public void Retain(OwnerCall? call)
    {
        for (; call is not null; call = call.Caller)
        {
            if (call is { Owner: null, Target: { } target })
            {
                call.Owner = Find(target) ?? Add(target, call);
            }
        }
    }

    private static bool IsHandle(Type type, WorkOwner owner) => type != owner.Type
        && Array.Exists([typeof(IDisposable), typeof(IAsyncDisposable), typeof(IAsyncResult)], type.IsAssignableTo);

    private static object SourceOf(object value) => value.GetType().Namespace == typeof(ValueTask).Namespace
        ? Caller.Unsimulated(() => Members.Read(value, "_obj")) ?? Task.CompletedTask
        : value;

    private static bool IsProduct(object target, string method, string product) =>
        product == WorkOwner.Host ? WorkOwner.IsAHost(target) : method == ".ctor" && target.GetType().Name == product;

    private OwnerCall Push(HostedThread self, OwnerCall call)
    {
        call.IsRunning = true;
        _frames.Add((self, call, _current.Value));
        return _current.Value = call;
    }

    private int TopOf(HostedThread self) => _frames.FindLastIndex(frame => frame.Thread == self);

    // The first objects usually live longest.
    private WorkOwner Add(object target, OwnerCall call)
    {
        if (_owners.Count == CheckLimits.Owners.Max)
        {
            Forget(_owners.Count / 2);
        }

        _owners.Add(new WorkOwner(target, ++_created) { LatestCall = call, Strangers = Strangers });
        return _owners[^1];
    }

    // Most owners, such as the handler of a finished request, have no work left that could outlive their stop.
    private void Forget(int index)
    {
        WorkOwner owner = _owners[index];
        _owners.RemoveAt(index);
        if (!owner.WasStopped && Caller.Unsimulated(() => ledger.HasLivingWork(owner)))
        {
            NotedGaps.Add(CheckLimits.Owners.Gap);
        }
    }
}
