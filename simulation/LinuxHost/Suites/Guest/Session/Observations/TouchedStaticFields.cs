using System.Collections;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>The static fields of the user's assemblies that a run has touched.</summary>
internal sealed class TouchedStaticFields
{
    private readonly Dictionary<string, Use> _fields = new(StringComparer.Ordinal);
    private readonly List<(object Value, Use Use)> _collections = [];
    private string? _latestName;
    private Use? _latest;

    public void OnCall(ThreadCall call, object? subject)
    {
        switch (call)
        {
            case ThreadCall.ReadStatic or ThreadCall.WriteStatic:
                OnAccess((string)subject!, call == ThreadCall.WriteStatic);
                break;
            case ThreadCall.StaticObject:
                OnValue(subject);
                break;
            case ThreadCall.WriteCollection:
                OnChanged(subject);
                break;
        }
    }

    public void OnAccess(string name, bool writes)
    {
        // The names are literals, and a loop mostly repeats one.
        if (!ReferenceEquals(name, _latestName))
        {
            (_latestName, _latest) = (name, CollectionsMarshal.GetValueRefOrAddDefault(_fields, name, out _) ??= new Use());
        }

        _latest!.IsWritten |= writes;
        _latest.IsRead |= !writes;
    }

    /// <summary>Receives the value of the field that has just been read.</summary>
    public void OnValue(object? value)
    {
        if (value is not null && _latest is { IsWritten: false, Value: null })
        {
            _latest.Value = Capture(value);
            if (value is IEnumerable and not (string or Array))
            {
                _collections.Add((value, _latest));
            }
        }
    }

    /// <summary>A snapshot would miss an entry of a dictionary that a test replaces and restores.</summary>
    public void OnChanged(object? collection)
    {
        foreach ((object value, Use use) in _collections)
        {
            use.IsWritten |= value == collection;
        }
    }

    public IReadOnlyList<string> Read() => NamesOf(static use => use.IsRead);

    public IReadOnlyList<string> Written() => NamesOf(static use => use.IsWritten || use.Value?.MayHaveChanged() == true);

    private static ObjectSnapshot Capture(object value) => Caller.Unsimulated(() => new ObjectSnapshot(value));

    private string[] NamesOf(Func<Use, bool> matches) =>
        [.. _fields.Where(field => matches(field.Value)).Select(static field => field.Key).Order(StringComparer.Ordinal)];

    private sealed class Use
    {
        public bool IsRead { get; set; }

        public bool IsWritten { get; set; }

        public ObjectSnapshot? Value { get; set; }
    }
}
