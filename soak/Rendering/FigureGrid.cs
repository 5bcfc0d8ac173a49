using Spectre.Console;

namespace SimGraph.Soak.Rendering;

/// <summary>A table with labels in its first column, and right-aligned figures in the others.</summary>
internal static class FigureGrid
{
    public static Grid Create(int columns)
    {
        Grid grid = new Grid().AddColumn(new GridColumn().PadLeft(2).PadRight(2));
        for (int i = 1; i < columns; i++)
        {
            grid.AddColumn(new GridColumn().NoWrap().RightAligned().PadRight(2));
        }

        return grid;
    }
}
