namespace SimGraph.InterceptionPatcher.Effects;

/// <summary>The kinds of <see cref="MethodEffect"/>.</summary>
internal enum EffectKind
{
    Read,

    /// <summary>A volatile read. It shows that the method expects a writer beside it.</summary>
    ReadVolatile,

    /// <summary>A store that two threads may make in any order, as that of a flag or a setting.</summary>
    Store,

    /// <summary>A store that another thread can undo: <c>_count++</c>, <c>_items[i] = item</c> or <c>last.next = node</c>.</summary>
    Change,

    /// <summary>The method fills a field that it has found to be null.</summary>
    Initialize,

    /// <summary>A call on an inner object. Its effects depend on the type that the object has at run time.</summary>
    Call,

    /// <summary>Such a call changes the inner object.</summary>
    ChangeInner,

    /// <summary>The method locks its object, or an object in one of its fields.</summary>
    Lock,

    /// <summary>The method excludes other threads in some way other than a lock statement, so none of its effects count.</summary>
    Synchronize,
}
