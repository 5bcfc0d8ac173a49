using System.Reflection;
using SimGraph.Rules.Coverage;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>An object that can be stopped, and that has started work.</summary>
internal sealed class WorkOwner(object target, int number)
{
    public const string Host = "Microsoft.Extensions.Hosting.Internal.Host";

    /// <summary>The place of a wait for a callback, which takes time in production.</summary>
    public const string Callback = nameof(Callback);

    private const int EqualWaitsMax = 2;

    private readonly WeakReference _target = new(target);
    private readonly List<string> _waits = [];

    public object? Target => _target.Target;

    public int Number => number;

    public Type Type { get; } = target.GetType();

    public bool IsDisposable { get; } = target is IDisposable or IAsyncDisposable;

    /// <summary>Whether it is a generic host. It owns the work of its requests and services that has no nearer owner.</summary>
    public bool IsHost { get; } = IsAHost(target);

    /// <summary>The module of the tests, if another one has started this host. Its classes are fakes.</summary>
    public Module? Fakes { get; set; }

    /// <summary>The request pipeline of a host.</summary>
    public WeakReference? Pipeline { get; set; }

    /// <summary>The classes of the objects that were created outside any owner, such as the fakes of a test.</summary>
    public required IReadOnlyList<Type> Strangers { get; init; }

    /// <summary>The classes of the objects that it has created.</summary>
    public List<Type> Parts { get; } = [];

    /// <summary>The methods that have started work. Another call of one starts the object again.</summary>
    public List<string> Starts { get; } = [];

    public OwnerCall? LatestCall { get; set; }

    public StartedWork? LatestWork { get; set; }

    /// <summary>Whether its code has run after a call had ended: in its own work, or in that of a package.</summary>
    public bool HasWorked { get => field || LatestWork is not null || HasWorkingPart; set; }

    /// <summary>Whether one of its calls has let another object start work, as a facade does.</summary>
    public bool HasWorkingPart { get; set; }

    /// <summary>The stops since its latest start.</summary>
    public List<ObservedStop> Stops { get; } = [];

    /// <summary>How often its work has begun to wait, without the later rounds of loops.</summary>
    public int Waits => _waits.Count;

    /// <summary>The names of the fields that its stops have written. Work that reads one has noticed the stop.</summary>
    public List<string> Flags { get; } = [];

    /// <summary>Whether its work has left a loop or met an exception, which something else than a stop may have caused.</summary>
    public bool HasUnwound { get; set; }

    public bool WasStopped { get; set; }

    public static bool IsAHost(object target) => target.GetType() is { Name: nameof(Host), FullName: Host };

    public void Restart()
    {
        Stops.ForEach(static stop => stop.IsInForce = false);
        Stops.Clear();
    }

    /// <summary>Whether a wait, counted from 1, is the invocation of a callback.</summary>
    public bool IsCallback(int? wait) => _waits.ElementAtOrDefault(wait - 1 ?? -1) == Callback;

    public void OnWait(string place)
    {
        // One wait beyond the limit shows that it is exceeded.
        if (_waits.Count <= CheckLimits.WaitsOfOwner.Max && _waits.Count(known => known == place) < EqualWaitsMax)
        {
            _waits.Add(place);
        }
    }

    /// <summary>Whether work executes the code of this object or of its parts, and not that of a shared object.</summary>
    public bool HasCodeOf(StartedWork work) => IsHost
        ? work.Code.Module != Fakes && !work.IsOfSingleton && (Parts.Exists(work.IsCodeOf) || !Strangers.Any(work.IsCodeOf))
        : work.IsCodeOf(Type) || Parts.Exists(work.IsCodeOf);

    public bool HasCodeOf(Type? code) =>
        code is not null && Parts.Append(Type).Any(type => StartedWork.Inherits(type, StartedWork.ClassOf(code)));
}
