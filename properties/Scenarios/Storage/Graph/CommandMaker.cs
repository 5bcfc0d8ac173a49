using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Storage.Graph;

/// <summary>
/// Builds commands from a list of numbers and the existing elements. It uses few names and values so that they collide, and most references
/// point to existing elements. After the last number, every choice is 0. A prefix of all names keeps the commands apart from other
/// users of the graph.
/// </summary>
internal sealed class CommandMaker(int[] numbers, IReadOnlyList<ElementId> nodes, IReadOnlyList<ElementId> edges, string prefix = "")
{
    private static readonly string[] Names = ["a", "b", "name", "\u00E9", new string('n', GraphLimits.NameBytesMax)];

    private static readonly PropertyValue[] Values =
    [
        PropertyValue.From(1L), PropertyValue.From("text"), PropertyValue.From("te\0xt"), PropertyValue.From("te"),
        PropertyValue.From(-0.0), PropertyValue.From(true),
        PropertyValue.FromBytes([0, 255]), PropertyValue.FromVector([1f, float.NaN]), PropertyValue.From(new string('v', 300)),
        PropertyValue.From(double.NegativeInfinity),
        PropertyValue.From(new DateTimeOffset(2020, 2, 29, 23, 59, 59, TimeSpan.Zero).AddTicks(9_999_999)),
        PropertyValue.FromArray(["", "\u00E9", "a\"\\\n"]), PropertyValue.FromArray([long.MinValue, -1L, long.MaxValue]),
        PropertyValue.FromArray([0.1, double.NaN]),
        PropertyValue.FromArray([true, false, true]),
    ];

    // So few that the operations of one command usually collide. One value is too long for an index, and two are the same number.
    private static readonly string[] FewNames = ["a", "name"];

    private static readonly PropertyValue[] FewValues =
    [
        PropertyValue.From(1L), PropertyValue.From(1L), PropertyValue.From(1.0), PropertyValue.From("te"), PropertyValue.From("te"),
        PropertyValue.From("text"), PropertyValue.From(2L), PropertyValue.From(new string('v', GraphLimits.IndexedValueBytesMax + 1)),
    ];

    private bool _isDense;
    private int _at;

    /// <summary>A command that creates elements with values of the maximum size.</summary>
    public static GraphCommand MakeBulk(int number)
    {
        PropertyValue largest = PropertyValue.FromBytes(new byte[GraphLimits.ValueBytesMax]);
        PropertyValue text = PropertyValue.From(new string((char)('a' + (number % 26)), GraphLimits.ValueBytesMax));
        PropertyMap properties = PropertyMap.Of(("b0", largest), ("b1", text), ("b2", largest), ("b3", text), ("b4", largest));
        return new GraphCommand(
            new CreateNode(LabelSet.Of("a"), properties),
            new CreateNode(LabelSet.Of("b"), PropertyMap.Of(("a", PropertyValue.From((long)number)))),
            new CreateEdge(ElementReference.CreatedBy(0), ElementReference.CreatedBy(1), "b", properties),
            new CreateEdge(ElementReference.CreatedBy(1), ElementReference.CreatedBy(0), "a", PropertyMap.Empty));
    }

    public GraphCommand Make()
    {
        var operations = new GraphOperation[1 + (Next(2) * Next(5))];
        var created = new OperationKind[operations.Length];
        for (int i = 0; i < operations.Length; i++)
        {
            operations[i] = Operation(created.AsSpan(0, i));
            created[i] = operations[i].Kind;
        }

        // Sometimes build the index in steps instead of at once.
        return operations is [DefineIndex define] && Next(2) == 1
            ? new GraphCommand(new BuildIndex(define.Target, define.Key, 1 + Next(3)))
            : new GraphCommand(operations);
    }

    /// <summary>A command with even fewer names and values. Half of its operations are upserts or change indexes.</summary>
    public GraphCommand MakeDense()
    {
        _isDense = true;
        if (Next(5) == 0)
        {
            return new GraphCommand(new BuildIndex(Target(), Name(), 1 + Next(20)));
        }

        var operations = new GraphOperation[1 + Next(4)];
        var created = new OperationKind[operations.Length];
        for (int i = 0; i < operations.Length; i++)
        {
            operations[i] = Next(10) switch
            {
                < 3 => new UpsertNode(
                    Next(2) == 0 ? null : Name(), Own("a"), FewValues[Next(FewValues.Length - 1)],
                    PropertyMap.Of((Own("name"), Value()))),
                3 => new DefineIndex(Target(), Name()),
                4 => new DropIndex(Target(), Name()),
                5 => new CreateNode(LabelSet.Of(Name()), Properties()),
                _ => Operation(created.AsSpan(0, i)),
            };
            created[i] = operations[i].Kind;
        }

        return new GraphCommand(operations);
    }

    private ElementKind Target() => Next(4) == 0 ? ElementKind.Edge : ElementKind.Node;

    private GraphOperation Operation(ReadOnlySpan<OperationKind> before)
    {
        int kind = nodes.Count == 0 ? 5 - Next(6) : 2 + Next(25);
        return kind switch
        {
            < 2 when nodes.Count == 0 => new DefineIndex(ElementKind.Node, Name()),
            < 6 => new CreateNode(Next(2) == 0 ? LabelSet.Of(Name()) : LabelSet.Of(Name(), Name()), Properties()),
            < 12 => new CreateEdge(Node(before), Node(before), Name(), Properties()),
            < 14 => new SetNodeProperty(Node(before), Name(), Value()),
            14 => new RemoveNodeProperty(Node(before), Name()),
            15 => new IncrementNodeProperty(Node(before), Name(), 1 - Next(3)),
            16 => new CompareAndSetNodeProperty(Node(before), Name(), Next(2) == 0 ? null : Value(), Value()),
            17 => new DeleteEdge(Edge(before)),
            < 20 => new SetEdgeProperty(Edge(before), Name(), Value()),
            20 => new RemoveEdgeProperty(Edge(before), Name()),
            21 => new AddLabel(Node(before), Name()),
            22 => new RemoveLabel(Node(before), Name()),
            23 => new DefineIndex((ElementKind)(1 + Next(2)), Name()),
            24 => new DropIndex((ElementKind)(1 + Next(2)), Name()),
            _ => new DeleteNode(Node(before)),
        };
    }

    private ElementReference Node(ReadOnlySpan<OperationKind> before) => Reference(before, OperationKind.CreateNode, nodes);

    private ElementReference Edge(ReadOnlySpan<OperationKind> before) => Reference(before, OperationKind.CreateEdge, edges);

    private ElementReference Reference(ReadOnlySpan<OperationKind> before, OperationKind creator, IReadOnlyList<ElementId> existing)
    {
        int last = before.LastIndexOf(creator);
        return last >= 0 && (existing.Count == 0 || Next(3) == 2)
            ? ElementReference.CreatedBy(last)
            : existing.Count == 0 || Next(30) == 29 ? new ElementId(77) : existing[Next(existing.Count)];
    }

    private PropertyMap Properties() => Next(3) switch
    {
        0 => PropertyMap.Of((Name(), Value())),
        1 => PropertyMap.Empty,
        _ => PropertyMap.Of((Own("a"), Value()), (Own("name"), Value())),
    };

    private string Name() => Own(_isDense ? FewNames[Next(FewNames.Length)] : Names[Next(Names.Length)]);

    private string Own(string name) => prefix + name[..Math.Min(name.Length, GraphLimits.NameBytesMax - prefix.Length)];

    private PropertyValue Value() => _isDense ? FewValues[Next(FewValues.Length)] : Values[Next(Values.Length)];

    private int Next(int bound) => _at < numbers.Length ? numbers[_at++] % bound : 0;
}
