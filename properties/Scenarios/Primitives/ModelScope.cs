using SimGraph.Runtime.Tasks;

namespace SimGraph.Properties.Primitives;

/// <summary>A scope together with the model of its expected state.</summary>
internal sealed class ModelScope(TaskScope scope, ModelScope? parent)
{
    private readonly List<ModelScope> _children = [];
    private readonly List<ModelTask> _tasks = [];
    private bool _callbackThrows;

    public TaskScope Scope { get; } = scope;

    public ModelScope? Parent { get; } = parent;

    public bool IsClosed { get; private set; }

    /// <summary>When its stop was requested.</summary>
    public TimeSpan StopRequestedAt { get; private set; }

    /// <summary>The failure that the scope must have kept; null if there was none.</summary>
    public Exception? FirstFailure { get; private set; }

    /// <summary>Whether the first failure was that of a callback on its token, in which case the scope creates the exception.</summary>
    public bool CallbackFailedFirst { get; private set; }

    /// <summary>This scope and its descendants.</summary>
    public IEnumerable<ModelScope> Subtree => [this, .. _children.SelectMany(static child => child.Subtree)];

    /// <summary>Tasks of the subtree that have not ended.</summary>
    public IEnumerable<ModelTask> Alive => Subtree.SelectMany(static scope => scope._tasks).Where(static task => !task.HasEnded);

    /// <summary>When the last task of the subtree ended; zero if there was none.</summary>
    public TimeSpan LastEnd => Subtree.SelectMany(static scope => scope._tasks).Select(static task => task.EndedAt).DefaultIfEmpty().Max();

    public ModelScope AddChild(TaskScope child)
    {
        var added = new ModelScope(child, this);
        _children.Add(added);
        return added;
    }

    public void Add(ModelTask task) => _tasks.Add(task);

    public void Remove(ModelTask task) => _tasks.Remove(task);

    /// <summary>Registers a failing callback on the scope's token.</summary>
    public void AddFailingCallback()
    {
        _callbackThrows = true;
        Scope.Stopping.Register(static () => throw new PlannedException());
    }

    /// <summary>Records a stop request for this scope and its descendants.</summary>
    /// <returns>The number of failed-callback reports that this causes.</returns>
    public int Close(TimeSpan now)
    {
        int reports = 0;
        if (!IsClosed)
        {
            IsClosed = true;
            StopRequestedAt = now;
            if (_callbackThrows)
            {
                reports++;
                for (ModelScope? above = this; above is not null; above = above.Parent)
                {
                    above.CallbackFailedFirst |= above.FirstFailure is null;
                }
            }
        }

        return reports + _children.Sum(child => child.Close(now));
    }

    /// <summary>Records that one of the scope's tasks has failed.</summary>
    public void Failed(Exception failure)
    {
        for (ModelScope? above = this; above is not null; above = above.Parent)
        {
            if (!above.CallbackFailedFirst)
            {
                above.FirstFailure ??= failure;
            }
        }
    }
}
