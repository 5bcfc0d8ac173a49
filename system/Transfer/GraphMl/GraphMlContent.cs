using System.Security;
using System.Text;
using System.Xml;

namespace SimGraph.Transfer.GraphMl;

/// <summary>The content of a <c>data</c>, <c>default</c> or <c>desc</c> element.</summary>
/// <param name="Text">The text, including any markup. For a drawing, its captions, one per line.</param>
/// <param name="IsDrawing">Whether the content is a yEd drawing.</param>
internal readonly record struct GraphMlContent(string Text, bool IsDrawing)
{
    /// <summary>Reads the current element to its end.</summary>
    public static GraphMlContent Read(XmlCursor xml)
    {
        StringBuilder text = new();
        StringBuilder markup = new();
        StringBuilder? captions = null;
        XmlReader node = xml.Node;
        foreach (XmlNodeType type in xml.Content())
        {
            if (xml.IsText)
            {
                xml.AppendText(text);
            }
            else if (type == XmlNodeType.Element && IsOfYed(node.NamespaceURI))
            {
                ReadDrawing(xml, captions ??= new StringBuilder());
            }
            else if (type is XmlNodeType.Element or XmlNodeType.EndElement)
            {
                MoveEscaped(xml, text, markup);
                AppendTag(xml, markup);
            }
        }

        // Other markup around the elements of yEd is a custom style, which is part of the drawing.
        if (captions is not null || markup.Length == 0)
        {
            return new GraphMlContent((captions ?? text).ToString(), IsDrawing: captions is not null);
        }

        MoveEscaped(xml, text, markup);
        return new GraphMlContent(markup.ToString(), IsDrawing: false);
    }

    private static bool IsOfYed(string space) => space.StartsWith("http://www.yworks.com/xml/", StringComparison.Ordinal);

    private static string Escaped(string text) =>
        text.Replace("&", "&amp;", StringComparison.Ordinal).Replace("<", "&lt;", StringComparison.Ordinal);

    private static void MoveEscaped(XmlCursor xml, StringBuilder text, StringBuilder markup)
    {
        xml.Append(markup, Escaped(text.ToString()));
        text.Clear();
    }

    private static void AppendTag(XmlCursor xml, StringBuilder markup)
    {
        if (xml.Node.NodeType == XmlNodeType.EndElement)
        {
            xml.Append(markup, $"</{xml.Node.Name}>");
            return;
        }

        xml.Append(markup, $"<{xml.Node.Name}");
        foreach (XmlReader attribute in xml.Attributes())
        {
            xml.Append(markup, $" {attribute.Name}=\"{SecurityElement.Escape(attribute.Value)}\"");
        }

        xml.Append(markup, xml.Node.IsEmptyElement ? "/>" : ">");
    }

    /// <summary>yEd writes captions as NodeLabel and EdgeLabel. yEd Live writes them as the Text of a Label.</summary>
    private static void ReadDrawing(XmlCursor xml, StringBuilder captions)
    {
        StringBuilder? caption = xml.Node.LocalName is "NodeLabel" or "EdgeLabel" or "Label.Text" ? new() : null;
        if (xml.Node.LocalName == "Label")
        {
            AppendCaption(xml, captions, xml.Node.GetAttribute("Text") ?? string.Empty);
        }

        foreach (XmlNodeType type in xml.Content())
        {
            if (type == XmlNodeType.Element)
            {
                ReadDrawing(xml, captions);
            }
            else if (caption is not null && xml.IsText)
            {
                xml.AppendText(caption);
            }
        }

        AppendCaption(xml, captions, caption?.ToString() ?? string.Empty);
    }

    private static void AppendCaption(XmlCursor xml, StringBuilder captions, string caption)
    {
        if (caption.Trim() is { Length: > 0 } trimmed)
        {
            xml.Append(captions, captions.Length == 0 ? trimmed : $"\n{trimmed}");
        }
    }
}
