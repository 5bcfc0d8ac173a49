using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.MongoDb;

/// <summary>A <see cref="BsonValue"/> as a trace shows it. A field with the name of a secret has no value.</summary>
internal sealed record BsonElement(string Name, string Text)
{
    /// <summary>The field of a command that names its database.</summary>
    public const string DatabaseField = "$db";

    private const int DepthMax = 12;

    public List<BsonElement> Children { get; init; } = [];

    public BsonElement? this[string name] => Children.Find(child => child.Name == name);

    public static BsonElement ReadDocument(ref ByteReader reader) => Of(string.Empty, BsonValue.ReadDocument(ref reader), depth: 0);

    public static BsonElement Of(string name, List<BsonElement> children, bool isArray)
    {
        int length = 0;
        string list = string.Join(", ", children.Select(child => isArray ? child.Text : $"{child.Name}: {child.Text}")
            .TakeWhile(text => (length += text.Length) - text.Length < MessageText.ExaminedMax));
        return new BsonElement(name, isArray ? $"[{list}]" : $"{{{list}}}") { Children = children };
    }

    private static BsonElement Of(string name, BsonValue value, int depth)
    {
        if (value.Type is not (BsonValue.Document or BsonValue.Array))
        {
            return new BsonElement(name, value.Scalar);
        }

        List<BsonElement> children = [];
        foreach ((string key, BsonValue field) in depth < DepthMax ? value.Fields() : [])
        {
            // A value may also follow the name of its secret, as in a comparison or in a collection of settings.
            bool isSecret = Secrets.AreMentionedIn(key) || (field.Type == BsonValue.String && children is [.., { Children: [] } previous]
                && Secrets.AreMentionedIn(previous.Text));
            children.Add(isSecret && key != DatabaseField ? new BsonElement(key, Secrets.Mask) : Of(key, field, depth + 1));
        }

        return Of(name, children, value.Type == BsonValue.Array);
    }
}
