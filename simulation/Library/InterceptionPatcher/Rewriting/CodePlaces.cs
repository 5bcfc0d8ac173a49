using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Names the instructions of a method as reports do, such as "Store.Add (Store.cs:12)". Create it before changing them.</summary>
internal sealed class CodePlaces
{
    private readonly Dictionary<Instruction, SequencePoint?> _lines = [];
    private readonly HashSet<Instruction> _starts = [];
    private readonly string _name;

    public CodePlaces(MethodDefinition method)
    {
        IDictionary<Instruction, SequencePoint> starts = method.DebugInformation.GetSequencePointMapping();
        SequencePoint? line = null;
        foreach (Instruction instruction in method.Body.Instructions)
        {
            _lines[instruction] = line = starts.TryGetValue(instruction, out SequencePoint? start) && !start.IsHidden ? start : line;
            _starts.UnionWith(start is { IsHidden: false } ? [instruction] : []);
        }

        // The compiler names lambdas and state machines after their method, as in Store/<AddAsync>d__1.MoveNext.
        (TypeDefinition type, string name) = (method.DeclaringType, method.Name);
        for (; type.Name.StartsWith('<') && type.DeclaringType is { } outer; type = outer)
        {
            name = name.StartsWith('<') ? name : type.Name;
        }

        // The name of a file-local class begins with that of its file.
        string owner = type.Name.StartsWith('<') ? type.Name.Split("__", 2)[^1] : type.Name;
        _name = $"{owner.Split('`')[0]}.{(name.StartsWith('<') ? name.TrimStart('<').Split('>')[0] : name)}";
    }

    /// <summary>Names a block of code by its first line. The compiler's own instructions before that have none.</summary>
    public string From(Instruction start)
    {
        Instruction first = start;
        while (!_starts.Contains(first) && first.Next is { } next)
        {
            first = next;
        }

        return Of(first);
    }

    public string Of(Instruction instruction) => _lines.GetValueOrDefault(instruction) is { } line
        ? $"{_name} ({line.Document.Url.Split('/', '\\')[^1]}:{line.StartLine})" : _name;
}
