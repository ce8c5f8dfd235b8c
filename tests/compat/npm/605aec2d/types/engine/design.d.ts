export interface Designing {
    design_outline(): Outline | undefined;
    design_unpromised_errors(): [check: string, statement: string][] | undefined;
    design_worst_error(): [statement: string, timeUs: number] | undefined;
    design_narrates_damage(timeUs: number): boolean;
    /** The settings are those at the cursor, or else those at the start. */
    design_part(name: string, atCursor: boolean): PartView | undefined;
    design_part_state(name: string): PartState | undefined;
    /** `edit` is a `DesignEdit` as JSON. The run itself does not change. */
    design_edited(edit: string): {
        Ok: Edited;
    } | {
        Err: string;
    } | undefined;
}
export interface Outline {
    parts: PartEntry[];
    goals: [line: number, statement: string][];
    promises: [check: string, isPromised: boolean][];
    /** The types of request that a goal can name. */
    requests: string[];
    warnings?: [line: number, why: string][];
}
export interface PartEntry {
    name: string;
    kind: string;
    /** Its nodes, or those in a region. */
    nodes: string[];
    display_name?: string | undefined;
    /** Whether its box or that of its replicas has been moved. */
    is_moved?: boolean;
}
export interface PartView {
    settings: SettingView[];
    requests: [name: string, sharePpm: number][];
    handlers: [request: string, steps: StepView[]][];
    calls: [callee: string, settings: SettingView[]][];
    connectable: string[];
    possible_steps: StepView[];
    /** A database's own tables, or for users all that their keys could be from. */
    tables: TableView[];
    /** Where the key of each of the requests is from, if it is from a table. */
    keys: ([table: string, isNew: boolean] | undefined)[];
}
export interface TableView {
    name: string;
    settings: SettingView[];
}
/** A duration is in µs, and a share in parts per million. */
export type DesignUnit = "count" | "rate" | "duration" | "share" | "choice" | "region";
export interface SettingView {
    word: string;
    about: string;
    unit: DesignUnit;
    choices: [value: number, word: string][];
    range: [least: number, most: number];
    value: number;
    /** Whether it can change during the run. */
    is_live: boolean;
}
export type Join = "then" | "and" | "else" | "with";
export interface StepView {
    join: Join;
    verb: "work" | "call" | "get" | "put" | "fill" | "delete" | "publish" | "take" | "add" | "insert";
    target: string | undefined;
    kind: string | undefined;
    is_replica: boolean;
    has_replicas: boolean;
    request: string | undefined;
    times: number;
    time_us: number | undefined;
    table: string | undefined;
    share_ppm: number | undefined;
    /** Whether it could commit with a write to a database. */
    can_join: boolean;
    /** Whether it is undone when the request fails, if it could be. */
    is_undone: boolean | undefined;
}
export interface PartState {
    down: string[];
    readings: [subject: string, {
        word: string;
        unit: DesignUnit;
        value: number | undefined;
    }[]][];
}
export type StepChange = "remove" | "earlier" | "later" | {
    join: Join;
} | {
    replica: boolean;
} | {
    undo: boolean;
} | {
    share: number;
};
export type TableChange = "remove" | {
    rename: string;
} | {
    keys: number;
} | {
    initially: number;
} | {
    changes: string;
};
export type DesignEdit = {
    add: {
        kind: string;
        near: string | undefined;
    };
} | {
    remove: {
        part: string;
    };
} | {
    rename: {
        part: string;
        name: string;
    };
} | {
    connect: {
        from: string;
        to: string;
    };
} | {
    disconnect: {
        from: string;
        to: string;
    };
} | {
    set: {
        part: string;
        to: string | undefined;
        setting: string;
        value: number;
    };
} | {
    add_step: {
        part: string;
        request: string;
        verb: string;
        target: string | undefined;
    };
} | {
    step: {
        part: string;
        request: string;
        index: number;
        change: StepChange;
    };
} | {
    add_table: {
        database: string;
    };
} | {
    table: {
        table: string;
        change: TableChange;
    };
} | {
    key_from: {
        users: string;
        request: string;
        table: string | undefined;
        is_new: boolean;
    };
} | {
    add_request: {
        users: string;
    };
} | {
    remove_request: {
        users: string;
        request: string;
    };
} | {
    rename_request: {
        request: string;
        name: string;
    };
} | {
    share: {
        users: string;
        request: string;
        share_ppm: number;
    };
} | {
    expect: {
        property: string;
    };
} | {
    remove_goal: {
        line: number;
    };
} | {
    promise: {
        check: string;
        is_promised: boolean;
    };
} | {
    name: {
        part: string;
        name: string;
    };
} | {
    place: {
        part: string;
        is_replica: boolean;
        at: [along: number, across: number];
    };
} | {
    reset_places: {
        part: string | undefined;
    };
};
export interface Edited {
    text: string;
    summary: string;
    /** The part that was added or renamed. */
    part: string | undefined;
}
