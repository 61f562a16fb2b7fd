using System.Collections;
using System.Data;

namespace Fundamentals.Notebooks.Display;

/// <summary>The rows of a <see cref="DataTable"/>, which is no sequence itself, with the columns that it has.</summary>
/// <remarks>Ask only when <see cref="Concerns"/> says so: the rest of this loads six libraries, which few readers need.</remarks>
internal static class DataRows
{
    /// <summary>Tells whether a type is one of System.Data, or derives from one.</summary>
    public static bool Concerns(Type type) => type.Namespace == "System.Data" || type.BaseType is { } parent && Concerns(parent);

    /// <summary>Tells whether a type is a table.</summary>
    public static bool IsTable(Type type) => typeof(DataTable).IsAssignableFrom(type);

    /// <summary>Gives the rows of a table or of a view of one; null for anything else.</summary>
    public static ICollection? Of(object value) => value switch
    {
        DataTable table => table.Rows,
        DataView view => view.Cast<DataRowView>().Select(row => row.Row).ToList(),
        _ => null,
    };

    /// <summary>Gives the columns of the table that a row is from; null for anything else.</summary>
    /// <param name="row">The row.</param>
    /// <param name="isNumber">Tells which types are flush right.</param>
    public static List<Column>? Columns(object row, Func<Type, bool> isNumber) => row is DataRow { Table: var table }
        ? [.. table.Columns.Cast<DataColumn>().Select(column => new Column(column.ColumnName, row => ((DataRow)row)[column.ColumnName], isNumber(column.DataType)))]
        : null;
}
